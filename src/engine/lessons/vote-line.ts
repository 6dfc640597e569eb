import { textWidth } from '../text/text-width';
import { phrasesIn } from './blocks';
import { type Block, plainText } from './lesson';
import type { PerformedStop } from './perform-lesson';
import { hasPicture } from './position';
import type { StopText } from './stop-text';

/** Two lines on a projector, in ems. */
const room = 80;

/**
 * The premise of a prediction or, once it is turned, the line that explains its answer. It stands under the headline, instead
 * of the run's sentence. Remarks that do not fit there stay below the picture.
 */
export function voteLine(stop: PerformedStop, { blocks, afterwards }: StopText, isTurned: boolean): readonly Block[] {
  if (stop.kind !== 'predict' || !hasPicture(stop)) return [];
  const remarks = (isTurned ? afterwards : blocks).filter(({ type }) => type === 'remark');
  return remarks.length === 1 && textWidth(plainText(phrasesIn(remarks)), 1) <= room ? remarks : [];
}

export const isVoteLine = (stop: PerformedStop, text: StopText, block: Block): boolean =>
  [false, true].some((isTurned) => voteLine(stop, text, isTurned).includes(block));
