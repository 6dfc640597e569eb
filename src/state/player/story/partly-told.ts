import { stepIndex } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace, runUpTo } from '../../../engine/runs/selectors';
import { lastStep } from '../../../engine/runs/timeline';
import { tellInParts } from '../../../engine/story/telling';
import type { PartlyTold, PlayerState } from '../contract';

/** In a larger cluster, an election has more steps, and each takes longer to tell. */
const mostProcessesAtOnce = 9;

/** Lets the page paint the act at the playhead before it tells what follows. Null outside Play. */
export function beginTelling(state: PlayerState): PartlyTold | null {
  const { step, entry, isLive } = state;
  const whole = currentTrace(state);
  if (!isLive) return null;
  const work = whole.setup.processes.length > mostProcessesAtOnce ? tellInParts(whole, entry.story) : null;
  return { whole, step, beginning: runUpTo(whole, stepIndex(Math.min(step + 1, lastStep(whole)))), work, frames: 0 };
}

/** Any other moment or run needs the whole story, and gets it at once. So does the Workbench, which would extend the beginning. */
export function toldTrace(
  state: Pick<PlayerState, 'branches' | 'branch'> & Partial<Pick<PlayerState, 'partlyTold' | 'step' | 'isWorkbench'>>,
): AnyTrace {
  const { partlyTold, step, isWorkbench } = state;
  const trace = currentTrace(state);
  return partlyTold?.whole === trace && partlyTold.step === step && !isWorkbench ? partlyTold.beginning : trace;
}

/** Does the work of one frame. Returns null once the playhead need not wait. */
export function tellMore(state: PlayerState): PartlyTold | null {
  const { partlyTold } = state;
  if (partlyTold === null || toldTrace(state) === currentTrace(state)) return null;
  const { frames, work } = partlyTold;
  return frames === 0 || work?.next().done === false ? { ...partlyTold, frames: frames + 1 } : null;
}

/** Whether an act is not on the screen yet. Costly drawing should wait for the next frame. */
export const isPaintingAct = ({ partlyTold }: PlayerState): boolean => partlyTold !== null && partlyTold.frames <= 1;
