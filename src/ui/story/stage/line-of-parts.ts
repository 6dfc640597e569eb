import type { Translate } from '../../../engine/i18n/translator';
import type { Sentence } from '../../../engine/kernel/describe';
import { isToken, type Token } from '../../../engine/kernel/story';
import { textWidth } from '../text-width';
import { markWidth } from './mark';

/** A word or a mark in a line on a card. `x` is the left end of a word and the centre of a mark. */
export type Piece =
  | { readonly type: 'words'; readonly x: number; readonly text: string; readonly isOver: boolean }
  | { readonly type: 'mark'; readonly x: number; readonly token: Token; readonly isNew: boolean };

export interface Line extends LineSizes {
  readonly pieces: readonly Piece[];
  readonly width: number;
}

interface LineSizes {
  /** The size of the words, and the height of the marks. */
  readonly font: number;
  readonly mark: number;
}
type Part = Sentence | Token;

/**
 * Puts the parts of a line next to each other. `was` is the former name on its first mark, and stands struck out before it:
 * an audience understands that without reading. If there is not enough room, `was` goes first, then the words. A line without
 * marks keeps its first words, a little smaller if necessary.
 */
export function lineOf(
  parts: readonly Part[],
  was: string | null,
  room: number,
  sizes: LineSizes,
  words: Translate,
): Line {
  const least = parts.some(isToken) ? parts.filter(isToken) : parts.slice(0, 1);
  const smaller = [1, 0.9, 0.8].map((scale) => lay(least, null, { ...sizes, font: sizes.font * scale }, words));
  const attempts = [lay(parts, was, sizes, words), lay(parts, null, sizes, words), ...smaller];
  return attempts.find(({ width }) => width <= room) ?? lay([], null, sizes, words);
}

function lay(parts: readonly Part[], was: string | null, sizes: LineSizes, words: Translate): Line {
  const gap = sizes.font * 0.32;
  const pieces: Piece[] = [];
  let end = 0;
  const write = (text: string, isOver: boolean): void => {
    pieces.push({ type: 'words', x: end, text, isOver });
    end += textWidth(text, sizes.font) + gap;
  };
  for (const part of parts)
    if (isToken(part)) {
      if (was !== null && part === parts.find(isToken)) write(was, true);
      const width = markWidth(part, sizes.mark);
      pieces.push({ type: 'mark', x: end + width / 2, token: part, isNew: was !== null });
      end += width + gap;
    } else write(words(part.id, part.values), false);
  return { ...sizes, pieces, width: Math.max(0, end - gap) };
}
