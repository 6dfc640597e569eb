import { at, last } from '../../../engine/kernel/vector';
import { currentTrace, runUpTo } from '../../../engine/runs/selectors';
import { receiptOf } from '../../../engine/story/receipts';
import type { PlayedPoint, PlayerState, PlayerStore } from '../contract';

type Played = Pick<PlayerState, 'playedPoints' | 'branches' | 'branch' | 'step'>;

/** The newest point whose fault is in the current branch. So Undo, or an act before the fault, takes it away. */
export function playedPoint(state: Played): PlayedPoint | null {
  const { steps } = currentTrace(state);
  return state.playedPoints.findLast(({ trace, struckAt }) => at(steps, struckAt) === last(trace.steps)) ?? null;
}

/** The same, from its request until its fault strikes. */
export function pendingPoint(state: Played): PlayedPoint | null {
  const played = playedPoint(state);
  return played !== null && played.askedAt <= state.step && state.step < played.struckAt ? played : null;
}

/** Marks each point as watched when the playhead gets to its outcome. */
export function markWatchedPoints(player: PlayerStore): void {
  player.subscribe((state, before) => {
    const played = state.step === before.step ? null : playedPoint(state);
    if (played === null || played.isWatched || !showsOutcome(state, played)) return;
    player.setState({
      playedPoints: state.playedPoints.map((each) => (each === played ? { ...each, isWatched: true } : each)),
    });
  });
}

function showsOutcome(state: PlayerState, { struckAt, endsAt, request, fate }: PlayedPoint): boolean {
  const [trace, { step, entry }] = [currentTrace(state), state];
  // After another act, the stage shows another story.
  if (step < struckAt || last(trace.interventions)?.step !== struckAt) return false;
  if (step >= endsAt) return true;
  return fate !== null && JSON.stringify(receiptOf(runUpTo(trace, step), entry, request).fate) === JSON.stringify(fate);
}
