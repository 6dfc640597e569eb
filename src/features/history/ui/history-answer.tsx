import type { JSX, ReactNode } from 'react';
import { verdictText } from '../../../engine/histories/verdict-text';
import { useWords } from '../../../engine/i18n/use-words';
import type { Diagnostic } from '../../../engine/scenario/problem';
import { problemText } from '../../../engine/scenario/transcript';
import type { Judging } from './use-verdict';

interface HistoryAnswerProps {
  readonly judging: Judging;
  readonly problem: Diagnostic | undefined;
  readonly isEmpty: boolean;
  readonly onChoose: (problem: Diagnostic) => void;
}

/** The verdict and its reasons, or why there is none. */
export function HistoryAnswer({ judging, problem, isEmpty, onChoose }: HistoryAnswerProps): JSX.Element {
  const t = useWords();
  const { outcome, cancel, retry } = judging;
  if (problem !== undefined)
    return (
      <Answer headline={t('history.show')}>
        <p className="is-bad">
          <button type="button" className="text-link" onClick={() => onChoose(problem)}>
            {t('history.at', { line: problem.line, column: problem.column })}
          </button>{' '}
          {problemText(problem, t)}
        </p>
      </Answer>
    );
  if (isEmpty) return <Answer headline={t('history.show')} />;
  if (typeof outcome === 'string')
    return (
      <Answer headline={t('history.show')}>
        <p>
          {t(`history.search.${outcome}`)}{' '}
          <button type="button" className="text-link" onClick={outcome === 'searching' ? cancel : retry}>
            {t(outcome === 'searching' ? 'history.cancel' : 'history.retry')}
          </button>
        </p>
      </Answer>
    );
  const { headline, reasons } = verdictText(outcome, t);
  return (
    <Answer headline={headline} isBad={outcome.linearizable === false}>
      {[...reasons, ...(outcome.linearizable ? [t('history.instants')] : [])].map((reason) => (
        <p key={reason}>{reason}</p>
      ))}
    </Answer>
  );
}

type AnswerProps = { readonly headline: string; readonly isBad?: boolean; readonly children?: ReactNode };

const Answer = ({ headline, isBad, children }: AnswerProps): JSX.Element => (
  <div className="history-answer" aria-live="polite" data-testid="history-answer">
    <h1 tabIndex={-1} className={isBad ? 'is-bad' : undefined}>
      {headline}
    </h1>
    {children}
  </div>
);
