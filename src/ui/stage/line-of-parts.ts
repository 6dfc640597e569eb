import { isToken, type Token } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import type { Sentence } from '../../engine/kernel/sentence';
import { isVote } from '../../engine/story/ballot-text';
import { textWidth } from '../../engine/text/text-width';
import { markWidth } from './mark';

export interface CardToken extends Token {
  /** Which entry of the log it shows, if any. */
  readonly entryKey?: string;
}

/** A word or a mark in a line on a card. `x` is the left end of a word and the centre of a mark. */
export type Piece =
  | {
      readonly type: 'words';
      readonly x: number;
      readonly text: string;
      readonly isOver: boolean;
      readonly isLight?: boolean;
    }
  | { readonly type: 'mark'; readonly x: number; readonly token: CardToken };

export interface Line extends LineSizes {
  readonly pieces: readonly Piece[];
  readonly width: number;
}

interface LineSizes {
  /** The size of the words, and the height of the marks. */
  readonly font: number;
  readonly mark: number;
  readonly isBold?: boolean;
  /** Between two pieces, in ems. */
  readonly gap?: number;
  readonly smallestFont?: number | undefined;
  /** Words that must shrink below this size keep its height, and only get narrower. */
  readonly condensedBelow?: number;
}
/** Light words stay light in a bold line. */
type Part = (Sentence & { readonly isLight?: boolean }) | Token;

/** Words shrink to these shares of their size, but never below `smallestFont`. */
const scales = [1, 0.93, 0.86, 0.8, 0.74, 0.68, 0.62];
const smallestFont = 10.5;
const smallestVote = 17;

/**
 * Lays out the first of these lines that fits, with smaller words if necessary. `was` is the former name on its first mark. Where it
 * has room, it stands struck out before that mark: an audience understands that without reading.
 */
export function firstFitting(
  lines: readonly (readonly Part[])[],
  was: string | null,
  room: number,
  sizes: LineSizes,
  words: Translate,
): Line | null {
  // A role must show at almost any size. Other words have a shorter form.
  const fonts = scales
    .slice(0, sizes.isBold ? undefined : 5)
    .map((scale) => Math.max(sizes.smallestFont ?? smallestFont, sizes.font * scale));
  for (const parts of lines.filter(({ length }) => length > 0))
    for (const former of new Set([was, null]))
      for (const [i, font] of fonts.entries()) {
        const line = lay(parts, former, { ...sizes, font, mark: markHeight(parts, sizes, i, room) }, words);
        if (line.width <= room) return line;
      }
  return null;
}

/** A vote shrinks with the words, so that it keeps its detail. Alone, it shrinks to its room. */
function markHeight(parts: readonly Part[], { mark }: LineSizes, step: number, room: number): number {
  const vote = parts.filter(isToken).find(isVote);
  if (vote === undefined) return mark;
  const scale = parts.length === 1 ? (room - 0.5) / markWidth(vote, mark) : (scales[step] ?? 1);
  // A long label gives way to a shorter one before it gets hard to read.
  const least = vote.label.includes(' ') ? Math.max(smallestVote, mark * 0.74) : 0;
  return Math.min(mark, Math.max(least, Math.floor(mark * scale)));
}

export const emptyLine: Line = { font: 0, mark: 0, pieces: [], width: 0 };

function lay(parts: readonly Part[], was: string | null, sizes: LineSizes, words: Translate): Line {
  const gap = sizes.font * (sizes.gap ?? 0.32);
  const pieces: Piece[] = [];
  let end = 0;
  const write = (text: string, isOver: boolean, isLight = false): void => {
    pieces.push({ type: 'words', x: end, text, isOver, isLight });
    end += textWidth(text, sizes.font, sizes.isBold && !isLight) + gap;
  };
  for (const part of parts)
    if (isToken(part)) {
      if (was !== null && part === parts.find(isToken)) write(was, true);
      const width = markWidth(part, sizes.mark);
      pieces.push({ type: 'mark', x: end + width / 2, token: part });
      end += width + gap;
    } else write(words(part.id, part.values), false, part.isLight);
  return { ...sizes, pieces, width: Math.max(0, end - gap) };
}
