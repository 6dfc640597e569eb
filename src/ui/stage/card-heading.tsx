import type { JSX } from 'react';
import { marksOf, signOf, withDetail } from './card-memory';
import type { CardProps } from './card-props';
import { firstFitting, type Line } from './line-of-parts';
import { Pieces, Sign } from './pieces';

/** The present role and vote of a card in one line, for which the card grows. */
export interface Heading {
  readonly rise: number;
  readonly line: Line;
  readonly sign: string | null;
  /** The left end of the line. */
  readonly x: number;
  readonly y: number;
}

/** Null if they have no room. */
export function headingOf(card: CardProps): Heading | null {
  const { box, row, sizes, place, face, words } = card;
  const [font, sign, marks] = [sizes.words, signOf(card), marksOf(card)];
  const role = [face.title ?? [], (face.hasEraInTitle && face.era) || []].flat();
  const room = box.width - 2 * sizes.pad - (sign === null ? 0 : font * 1.3);
  const size = { font, mark: font * 1.25, isBold: true, smallestFont: font - 2 };
  // Without a vote or a term, it has room for what the process does: "says abort".
  const status = marks.length > 0 || face.era ? [] : (face.lines ?? [place.stance]);
  const lines = [...status, ...withDetail(marks, words)].map((form) => [...role, ...form]);
  const line = firstFitting(lines, null, room, size, words);
  if (line === null) return null;
  const pieces = line.pieces.map((piece, i) => ({ ...piece, isLight: i > 0 }));
  const rise = Math.round(font * 1.4);
  return { rise, line: { ...line, pieces }, sign, x: box.x + sizes.pad, y: row.top - rise * 0.4 };
}

export const CardHeading = ({ heading: { line, sign, x, y } }: { readonly heading: Heading }): JSX.Element => (
  <>
    <Pieces line={line} x={x} y={y} />
    {sign !== null && <Sign d={sign} x={x + line.width + line.font * 0.85} y={y} size={line.font * 1.1} />}
  </>
);
