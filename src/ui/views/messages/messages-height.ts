import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState } from '../../../state/player/contract';
import type { LeastHeight } from '../../layout/parts';

const linesPerLane = 1.7;

/** A lane for each process, and one for the head. */
export const messagesHeight = (state: PlayerState): LeastHeight => ({
  lines: (currentTrace(state).setup.processes.length + 1) * linesPerLane,
});
