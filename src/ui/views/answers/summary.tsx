import type { JSX } from 'react';
import type { Topic } from '../../../engine/contract/answers';
import { useWords } from '../../../engine/i18n/use-words';
import type { Layout } from '../logs/layout';
import type { Answering } from './use-answers';

/** The line below the logs. If they cannot occur, that matters more than what follows from them. */
export function Summary({ answering: { shown, hasFailed } }: { readonly answering: Answering }): JSX.Element {
  const t = useWords();
  if (shown === null) return <p role="status">{hasFailed && t('logs.answersMissing')}</p>;
  const { impossibility, topic } = shown;
  return (
    <p data-testid="answers-summary" data-impossible={impossibility !== undefined}>
      {impossibility ? `${t('logs.impossible')} ${t(impossibility.reason)}` : t(topic.summary)}
    </p>
  );
}

/** Spans the slots that the summary speaks of. */
export function Bracket({
  slots,
  layout,
}: {
  readonly slots: Topic['slots'];
  readonly layout: Layout;
}): JSX.Element | null {
  const spanned = layout.columns.filter(({ from, to }) => slots && to > slots.from && from < slots.to);
  const [first, last] = [spanned[0], spanned.at(-1)];
  if (first === undefined || last === undefined) return null;
  return (
    <path
      d={`M${first.x + 2} ${layout.height - 6}v5H${last.x + last.width - 2}v-5`}
      fill="none"
      stroke="var(--ink)"
      strokeWidth={1.5}
    />
  );
}
