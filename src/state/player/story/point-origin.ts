import { type CrashTable, needsNextRequest, roleOf } from '../../../engine/contract/crash-point';
import { type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import { at, lowerBound, toArray } from '../../../engine/kernel/vector';
import type { CrashStart, Origin } from '../../../engine/runs/crash-points/start';
import { currentTrace } from '../../../engine/runs/selectors';
import { isChanged } from '../branches/branches';
import type { PlayerState } from '../contract';
import { playedPoint } from './played-point';

export const isUntouchedTab = (state: PlayerState): boolean => state.isTabRun && !isChanged(state);

/** Where the story on the stage ends. Unlike the playhead it stands still, so a click plays the outcome that the panel has shown. */
export const originOf = (state: PlayerState, table: CrashTable): Origin => ({
  entry: state.entry,
  table,
  trace: currentTrace(state.life ?? state),
  step: originStep(state),
});

export function originStep(state: PlayerState): StepIndex {
  const { life } = state;
  if (life !== null) return life.before?.step ?? life.storyEnd;
  const { interventions, steps } = currentTrace(state);
  const nextAct = at(
    interventions,
    lowerBound(interventions, ({ step }) => step > state.step),
  );
  return stepIndex((nextAct === undefined || isUntouchedTab(state) ? steps.length : nextAct.step) - 1);
}

/** The start of the played point, as long as the user has only looked at its sequel. Any other act makes a new cluster to ask about. */
export function keptStart(state: PlayerState): CrashStart | null {
  const played = playedPoint(state);
  if (played === null) return null;
  const later = toArray(currentTrace(state).interventions, played.trace.interventions.length);
  const others = later.filter(({ act }) => !['start', 'heal', 'resume'].includes(act.type));
  const isNextRequest =
    needsNextRequest(played.start.table, roleOf(played.point)) &&
    others.length === 1 &&
    others[0]?.act.type === 'request';
  return others.length === 0 || isNextRequest ? played.start : null;
}
