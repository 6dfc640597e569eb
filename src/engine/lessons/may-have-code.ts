import { placeholderIn } from '../questions/values';
import { meantAscii } from '../text/typed-signs';
import type { Direction } from './lesson';

/**
 * Whether a line can open a run with a rule's code. Reading its setup would already ask for consent, so this checks only the keys.
 * A key can be typed in full-width letters, or be filled in with a value of `let`.
 */
export const mayHaveCode = ({ fields = {} }: Direction): boolean =>
  Object.keys(fields).some((key) => meantAscii(key) === 'code' || placeholderIn(key) !== null);
