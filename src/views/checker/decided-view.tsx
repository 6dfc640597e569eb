import { type JSX, useMemo, useState } from 'react';
import { usualRun } from '../../checker/question';
import { useWords } from '../../i18n/use-words';
import { limitsSentence } from '../../player/check-words';
import { canBeDecided, checkDialogs } from '../../player/checking';
import type { AnyTrace } from '../../player/contract';
import { currentTrace } from '../../player/selectors';
import { instantOf } from '../../player/timeline';
import { usePlayer, usePlayerStore } from '../../player/use-player';
import { assumptionsOf, type Decision, decisionTexts, useDeciding, useDecision } from './decision';
import { type Checker, longPatience } from './job';
import { reachOf, type Subject, subjectOf } from './plan';
import { usePlay } from './use-play';
import { stepSentence } from './written-run';

/** The moment after which the outcome of the current run could no longer change. */
export function DecidedView({ checker }: { readonly checker: Checker }): JSX.Element {
  const t = useWords();
  const trace = usePlayer(currentTrace);
  const decided = useDecision();
  // The page may have tried for a moment only.
  const [earlier] = useState(decided?.type === 'tooLarge' ? decided : null);
  const known = decided === earlier ? null : decided;
  const subject = subjectOf(checker, trace.setup.protocol);
  const count = trace.setup.processes.length;
  const obstacle = obstacleIn(trace, subject);
  const asked = known === null && obstacle === null ? trace : null;
  const { failure, count: seen } = useDeciding(checker.start, asked, longPatience);
  const state = obstacle ?? known?.type ?? 'running';
  return (
    <>
      <h1 tabIndex={-1}>{t('check.show.decided')}</h1>
      <p className="checker-reason">{t('check.about.decided')}</p>
      <section className="checker-answer" data-state={state} data-testid="check-answer">
        {subject !== null && known?.type === 'decided' ? (
          <Moment decision={known} {...{ subject, trace, checker }} />
        ) : failure === null ? (
          <>
            <h2>
              {t(state === 'noModel' || state === 'running' ? `check.${state}` : `check.decided.${state}`, { count })}
            </h2>
            <p>{t(state === 'noModel' ? 'check.noModel.why' : `check.decided.${state}.why`, longPatience)}</p>
            {state !== 'running' && subject?.model.stake && <Example {...{ subject, checker }} />}
            {state === 'running' && seen > 0 && <p>{t('check.decided.soFar', { count: seen })}</p>}
          </>
        ) : (
          <>
            <h2>{t('check.failure')}</h2>
            <p>{failure || t('check.failure.load')}</p>
          </>
        )}
      </section>
    </>
  );
}

/** Opens a run that has an outcome, and asks again. */
function Example({ subject: { entry, model }, checker }: Pick<MomentProps, 'subject' | 'checker'>): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const play = usePlay(checker);
  const open = (): void => {
    const run = usualRun(entry, model);
    if (run === null) return;
    play({ entry, run, goal: {} }, t('check.show.decided'));
    player.getState().pause();
    player.getState().openDialog(checkDialogs.decided);
  };
  return (
    <footer>
      <button type="button" className="checker-primary" onClick={open}>
        {t('check.decided.example')}
      </button>
    </footer>
  );
}

/** Why the search does not even start, or null. */
function obstacleIn(trace: AnyTrace, subject: Subject | null): 'noModel' | 'unsafe' | 'open' | 'tooMany' | null {
  if (subject === null) return 'noModel';
  if (!canBeDecided(trace)) return 'unsafe';
  if (!subject.model.stake?.(trace)) return 'open';
  // These searches begin late in a run, so they can afford one more process.
  return trace.setup.processes.length > reachOf(subject) + 1 ? 'tooMany' : null;
}

interface MomentProps {
  readonly decision: Decision;
  readonly subject: Subject;
  readonly trace: AnyTrace;
  readonly checker: Checker;
}

function Moment({ decision, subject, trace, checker }: MomentProps): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  const play = usePlay(checker);
  const { entry, model } = subject;
  const { step, other, bounds } = decision;
  const event = useMemo(() => stepSentence(entry, trace, step), [entry, trace, step]);
  const [only, knew] = decisionTexts(decision, trace, t);
  const run = other?.run;
  const goThere = (): void => {
    player.getState().openDialog(null);
    player.getState().stopAt(instantOf(trace, step));
  };
  return (
    <>
      <h2>{only}</h2>
      <p className="checker-reason">
        {event && <strong>{t('check.decided.step', { text: t(event) })}</strong>}{' '}
        {other === null ? t('check.decided.always') : t('check.decided.before', { outcome: other.outcome })}
      </p>
      <p>{knew}</p>
      <h3>{t('check.decided.bounds', { count: bounds.length })}</h3>
      <ul className="checker-small">
        {bounds.map((each) => (
          <li key={JSON.stringify(each)}>{t(limitsSentence({ model, bounds: each }, t))}</li>
        ))}
      </ul>
      <p>
        <small>
          {assumptionsOf(decision, trace, model)
            .map((each) => t(each))
            .join(' ')}
        </small>
      </p>
      <footer>
        {run && (
          <button
            type="button"
            className="checker-link"
            onClick={() => play({ entry, run, goal: {} }, t('check.decided.otherwise'), 'alone')}
          >
            {t('check.decided.otherwise')}
          </button>
        )}
        <button type="button" className="checker-primary" onClick={goThere}>
          {t('check.decided.go')}
        </button>
      </footer>
    </>
  );
}
