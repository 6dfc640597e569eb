import type { Cause, CausePart } from '../../engine/contract/cause';
import { isToken, type Token } from '../../engine/contract/story';
import type { Translate } from '../../engine/i18n/translator';
import { cutTo, textWidth } from '../../engine/text/text-width';
import { markWidth } from './mark';

/** The sizes of the values, and of the labels below them. */
export interface CauseFonts {
  readonly large: number;
  readonly small: number;
}

export interface CauseLine extends CauseFonts {
  readonly columns: readonly Column[];
  readonly note: string;
  /** With the padding. */
  readonly width: number;
  readonly height: number;
}

export interface Column {
  readonly shows: string | Token;
  /** That of its letters, or the height of its mark. */
  readonly size: number;
  readonly label: string;
  readonly isFaint: boolean;
  readonly width: number;
  /** From the middle of the line to its own. */
  readonly x: number;
}

/** In ems. Users choose the values of Paxos. */
const longest = { value: 5, note: 18 };

/** Lays out a cause at one size: each part above its label. */
export function causeLine({ parts, note }: Cause, fonts: CauseFonts, words: Translate): CauseLine {
  const { large, small } = fonts;
  const gap = Math.max(large * 0.22, small * 0.45);
  const measured = parts.map((part) => columnOf(part, fonts, words));
  const whole = measured.reduce((sum, { width }) => sum + width + gap, -gap);
  let end = -whole / 2 - gap;
  const columns = measured.map((column) => {
    end += gap + column.width;
    return { ...column, x: end - column.width / 2 };
  });
  const text = note ? cutTo(words(note), longest.note, 1) : '';
  const width = Math.max(whole + small, textWidth(text, small) + small * 0.7);
  return { large, small, columns, note: text, width, height: large + small * 1.55 };
}

function columnOf(part: CausePart, { large, small }: CauseFonts, words: Translate): Omit<Column, 'x'> {
  const label = typeof part.label === 'object' ? words(part.label) : (part.label ?? '');
  const column = (shows: Column['shows'], size: number): Omit<Column, 'x'> => {
    const own = typeof shows === 'string' ? textWidth(shows, size, true) : markWidth(shows, size);
    return { shows, size, label, isFaint: part.isFaint === true, width: Math.max(own, textWidth(label, small)) };
  };
  if (typeof part.shows === 'string') return column(cutTo(part.shows, longest.value, 1), large);
  return isToken(part.shows)
    ? column(part.shows, large * 0.88)
    : column(words(part.shows), Math.max(small, large * 0.72));
}
