import { type StepIndex, stepIndex } from '../../engine/kernel/ids';
import { currentTrace } from '../../engine/runs/selectors';
import { instantOf } from '../../engine/runs/timeline';
import type { Embed } from '../../engine/sharing/embed-query';
import type { PageStore } from '../../state/page/contract';
import { currentState, followCurrentRun } from '../../state/page/current-run';
import type { Player } from '../../state/player/contract';

/**
 * Keeps the playhead within the steps that an embedded page shows. Every move beyond them stops at their edge, before
 * any view sees it. Calls `ended` if the run was about to continue.
 */
export function keepWithin(
  page: PageStore,
  { from, to }: Pick<Embed, 'from' | 'to'>,
  ended: () => void = () => undefined,
): () => void {
  const hold = (state: Player): void => {
    const edge = edgeOf(state, from, to);
    if (edge === null) return;
    const isOverEnd = to !== null && state.step >= to - 1;
    const wasPlaying = state.isPlaying;
    state.seekStep(edge);
    if (isOverEnd && wasPlaying) ended();
  };
  hold(currentState(page));
  return followCurrentRun(page, hold);
}

/** The position to which the playhead must return, or null if it is inside. Time after the last step is outside too. */
function edgeOf(state: Player, from: number | null, to: number | null): StepIndex | null {
  const trace = currentTrace(state);
  const [least, most] = [(from ?? 0) - 1, (to ?? Number.POSITIVE_INFINITY) - 1];
  // If the run ends before the range begins, show its last step.
  if (state.step < Math.min(least, trace.steps.length - 1)) return stepIndex(least);
  if (state.step > most) return stepIndex(most);
  const isAtEnd = state.step === most;
  return isAtEnd && (state.isPlaying || state.playhead > instantOf(trace, state.step)) ? state.step : null;
}
