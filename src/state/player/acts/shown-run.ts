import { rewind } from '../../../engine/kernel/run';
import type { MadeRun } from '../../../engine/runs/made-run';
import { currentTrace } from '../../../engine/runs/selectors';
import { withTrace } from '../branches/branches';
import type { PlayerState } from '../contract';

/** The run with the time that has passed on the stage since its end. */
export function shownRun(state: PlayerState): MadeRun {
  if (state.life === null) return state;
  const { step, playhead } = state.life;
  const branches = withTrace(state.branches, state.branch, rewind(currentTrace(state.life), step));
  return { ...state, branches, step, playhead };
}
