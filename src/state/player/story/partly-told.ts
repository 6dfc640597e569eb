import type { StepIndex } from '../../../engine/kernel/ids';
import { rewind } from '../../../engine/kernel/run';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { currentTrace } from '../../../engine/runs/selectors';
import { tellInParts } from '../../../engine/story/telling';
import type { PlayerState } from '../contract';

/** An act whose long story is still being told. Meanwhile the page shows the act with its sentence, and the playhead waits there. */
export interface PartlyTold {
  readonly whole: AnyTrace;
  readonly step: StepIndex;
  /** The part that the page tells for now. */
  readonly beginning: AnyTrace;
  readonly work: Iterator<void>;
}

/** In a larger cluster, an election has more steps, and each takes longer to tell. */
const mostProcessesAtOnce = 9;

/** Null if the story of the act at the playhead can be told at once. */
export function beginTelling(state: PlayerState): PartlyTold | null {
  const { step, entry, isLive } = state;
  const whole = currentTrace(state);
  if (!isLive || whole.setup.processes.length <= mostProcessesAtOnce) return null;
  return { whole, step, beginning: rewind(whole, step + 1), work: tellInParts(whole, entry.story) };
}

/** Any other moment or run needs the whole story, and gets it at once. */
export function toldTrace(
  state: Pick<PlayerState, 'branches' | 'branch'> & Partial<Pick<PlayerState, 'partlyTold' | 'step'>>,
): AnyTrace {
  const { partlyTold, step } = state;
  const trace = currentTrace(state);
  return partlyTold?.whole === trace && partlyTold.step === step ? partlyTold.beginning : trace;
}

/** Tells one more part, and returns whether the playhead must still wait. */
export const tellMore = (state: PlayerState): boolean =>
  toldTrace(state) !== currentTrace(state) && state.partlyTold?.work.next().done === false;
