import type { Block } from './lesson';
import type { PerformedStop } from './perform-lesson';
import type { StopText } from './stop-text';

/** The remarks of a prediction stand under the headline of its picture, instead of the run's sentence. */
export const isVoteLine = (stop: PerformedStop, { type }: Block): boolean =>
  stop.kind === 'predict' && !stop.hasNoRun && type === 'remark';

/** The premise of a prediction or, once it is turned, the line that explains its answer. */
export const voteLine = (stop: PerformedStop, { blocks, afterwards }: StopText, isTurned: boolean): readonly Block[] =>
  (isTurned ? afterwards : blocks).filter((block) => isVoteLine(stop, block));
