import type { ZnodeChange } from '../../../../engine/contract/znodes';
import type { Translate } from '../../../../engine/i18n/translator';
import { textWidth } from '../../../../engine/text/text-width';
import { type PlacedRow, smallestText, type TreeLayout } from '../layout';
import { fontSize, notesBefore, type PlacedNote } from '../notes';

export type Verb = ZnodeChange['verb'];

export const verbs: readonly Verb[] = ['create', 'set', 'delete'];

/** Lengths are in pixels. */
export interface PlacedButtons {
  readonly offered: readonly Verb[];
  readonly size: number;
  /** The box at whose end they stand. Without it, they have a line of their own. */
  readonly place: { readonly width: number; readonly height: number } | undefined;
  /** The notes of the row for which they leave room. */
  readonly notes: readonly PlacedNote[];
}

/** The padding and the gap of a button, in ems. */
const around = 1.4;

/**
 * The buttons stand before the cells, or else in a line of their own. The root always has one, which shows that the tree can be changed.
 * Hovering must move neither a row nor that button, so it may cover cells instead.
 */
export function placeButtons(
  row: PlacedRow,
  layout: TreeLayout,
  { isChosen, isHovered }: Readonly<Record<'isChosen' | 'isHovered', boolean>>,
  t: Translate,
): PlacedButtons | null {
  const { scale, pitch, cellsLeft } = layout;
  const size = Math.max(smallestText, 0.75 * fontSize * scale);
  const endOf = (some: readonly Verb[]): number =>
    some.reduce(
      (end, verb) => end + textWidth(t(`znodes.verb.${verb}`), size, true) + around * size,
      row.nameEnd * scale,
    );
  const fits = (some: readonly Verb[]): boolean => endOf(some) <= cellsLeft * scale;
  const isRoot = row.parent === null;
  const all: readonly Verb[] = isRoot ? ['set', 'create'] : verbs;
  const offered: readonly Verb[] = isChosen || (isHovered && (!isRoot || fits(all))) ? all : isRoot ? ['create'] : [];
  if (offered.length === 0) return null;
  const width = Math.min(layout.width * scale, Math.max(cellsLeft * scale, endOf(offered)));
  const place = fits(offered) || !(isChosen || isRoot) ? { width, height: pitch * scale } : undefined;
  const left = row.nameEnd + (width - endOf(offered)) / scale;
  return { offered, size, place, notes: place ? notesBefore(row.notes, row.nameEnd, left) : row.notes };
}
