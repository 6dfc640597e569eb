import { type JSX, useMemo } from 'react';
import { missedSentence } from '../../../engine/exam/missed-sentence';
import type { Verdict } from '../../../engine/exam/verdict';
import { invariantText } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { type Call, failureSentence } from '../../../engine/kernel/code';
import { valueText } from '../../../engine/story/call-text';
import type { Workshop } from '../../../state/page/compare/second-run';
import { Button } from '../../../ui/controls';
import { useOpenFinding } from '../../check/ui/use-open-finding';
import { findingOf } from './finding';
import type { Task } from './task';

interface VerdictProps {
  readonly verdict: Verdict;
  readonly task: Task;
  readonly workshop: Workshop;
}

export function VerdictView({ verdict, task, workshop }: VerdictProps): JSX.Element {
  const t = useWords();
  const open = useOpenFinding(workshop);
  const finding = useMemo(() => findingOf(verdict, task, t), [verdict, task, t]);
  const { verdict: kind, what, call, cases, stopped } = verdict;
  const property = kind === 'unsafe' ? t(invariantText(task.entry, what ?? '')) : '';
  const reason =
    kind === 'stuck' ? t(missedSentence(verdict, task.entry)) : t(`own-rule.${kind}.because`, { property, cases });
  const beside = finding?.shipped;
  return (
    <div className="rule-verdict" data-verdict={kind}>
      <div>
        <h2>{t(`own-rule.${kind}`)}</h2>
        <p>{call?.failure ? t(failureSentence(call.failure)) : reason}</p>
        {finding ? (
          <p>{finding.blame}</p>
        ) : (
          stopped.length > 0 && <p>{t('own-rule.stopped', { count: stopped.length })}</p>
        )}
        {finding && (
          <div className="rule-buttons">
            <Button kind="primary" onClick={() => open(finding.opening)}>
              {t('own-rule.play')}
            </Button>
            {beside && (
              <Button onClick={() => open({ ...finding.opening, beside })}>{t('own-rule.play.beside')}</Button>
            )}
          </div>
        )}
      </div>
      {call && <CallTable call={call} />}
    </div>
  );
}

function CallTable({ call: { input, yours, shipped, failure } }: { readonly call: Call }): JSX.Element {
  const t = useWords();
  const answers = { ...(!failure && { [t('own-rule.yours')]: yours }), [t('own-rule.shipped')]: shipped };
  return (
    <dl className="rule-call">
      {Object.entries({ ...input, ...answers }).map(([name, value]) => (
        <div key={name} className={name in answers ? 'is-answer' : undefined}>
          <dt>{name}</dt>
          <dd>{valueText(value)}</dd>
        </div>
      ))}
    </dl>
  );
}
