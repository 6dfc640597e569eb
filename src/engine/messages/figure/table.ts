import { textWidth } from '../../text/text-width';
import { wrap } from '../../text/wrap';
import { type Shape, sizes } from '../diagram/shapes';

interface Words {
  readonly text: string;
  readonly isBold: boolean;
}

/** Its parts, such as the entries of a log, stand a little apart. */
type Cell = readonly Words[];

/** Its first row has the titles. */
export type Table = readonly (readonly Cell[])[];

const size = sizes.smallFontSize;
const [lineHeight, padding, gap, partGap] = [15, 2, 14, 8];

const widthOf = ({ text, isBold }: Words): number => textWidth(text, size, isBold);
const cellWidth = (cell: Cell): number => cell.reduce((sum, part) => sum + partGap + widthOf(part), -partGap);
const textOf = (cell: Cell): string => cell.map(({ text }) => text).join(' ');

/** Each row in words, for a text alternative. */
export const tableLines = (table: Table): readonly string[] => table.map((row) => row.map(textOf).join(' | '));

/** A table of this width, whose cells wrap. */
export function drawTable(table: Table, width: number): { readonly shapes: readonly Shape[]; readonly height: number } {
  const widths = columnWidths(table, width);
  const shapes: Shape[] = [];
  let top = 0;
  for (const [i, row] of table.entries()) {
    let [left, lineCount] = [0, 1];
    for (const [column, room] of widths.entries()) {
      for (const { x, line, ...words } of flow(row[column] ?? [], room - gap)) {
        const y = top + padding + line * lineHeight + size;
        shapes.push({ type: 'text', x: left + x, y, ...words, size, fill: 'ink', anchor: 'start' });
        lineCount = Math.max(lineCount, line + 1);
      }
      left += room;
    }
    top += lineCount * lineHeight + 2 * padding + 1;
    shapes.push({ type: 'path', d: `M0 ${top}H${width}`, stroke: i === 0 ? 'ink' : 'line', strokeWidth: 0.6 });
  }
  return { shapes, height: table.length === 0 ? 0 : top + gap };
}

/** Narrow columns get what they need, and the others share the rest. */
function columnWidths(table: Table, width: number): readonly number[] {
  const needs = (table[0] ?? []).map(
    (_, i) => gap + 1 + Math.ceil(Math.max(...table.map((row) => cellWidth(row[i] ?? [])))),
  );
  let rest = width + gap;
  for (const [i, need] of needs.toSorted((a, b) => a - b).entries()) {
    const share = rest / (needs.length - i);
    if (need > share) return needs.map((each) => Math.min(each, share));
    rest -= need;
  }
  return needs;
}

/** A part moves to the next line as a whole, unless it needs several. */
function* flow(cell: Cell, room: number): Generator<Words & { readonly x: number; readonly line: number }> {
  let [x, line] = [0, 0];
  for (const part of cell) {
    // Bold letters need more room.
    const texts = widthOf(part) <= room ? [part.text] : wrap(part.text, { room: 0.94 * room, font: size, most: 6 });
    for (const text of texts.filter(Boolean)) {
      const words = { ...part, text };
      if (x > 0 && x + widthOf(words) > room) [x, line] = [0, line + 1];
      yield { ...words, x, line };
      x += widthOf(words) + partGap;
    }
  }
}
