import { usualColour } from '../contract/era-colours';
import type { Era } from '../contract/story';

/** The number of its colour, if it has one of those. Epoch 0 has none, because nobody leads it. */
export function colourOfEra(era: Era): number | 'vacant' | 'none' {
  if (typeof era === 'number') return era < 1 ? 'none' : usualColour(era);
  return era === 'commit' ? 2 : era === 'abort' ? 3 : era;
}
