import type { Box } from '../../band/box';
import { textWidth } from '../../layout/text-width';
import type { Field, Piece, Sheet, SheetRow, Table } from './sheet';

export interface Layout {
  /** The size of ordinary text. */
  readonly size: number;
  readonly cells: readonly Cell[];
  readonly card: Box;
  readonly padding: number;
  readonly title: Box;
  readonly source: Box;
  /** The part of the card that shows the rows. They can be taller. */
  readonly window: Box;
  readonly rows: readonly PlacedRow[];
  readonly codeSize: number;
}

/** A field, or the title of its table. */
export interface Cell extends Field, Box {
  readonly isTitle: boolean;
}

export interface PlacedRow extends SheetRow {
  readonly top: number;
  readonly height: number;
  readonly texts: readonly { readonly x: number; readonly y: number; readonly pieces: readonly Piece[] }[];
  readonly valueAt: { readonly x: number; readonly y: number };
}

type Size = Pick<Box, 'width' | 'height'>;
type Frame = Pick<Layout, 'size' | 'cells' | 'card' | 'padding'>;

export const cellPadding = 8;
const tallestRow = 34;

/** `controls` is the width of the buttons in the head of the card, in ems, and `link` that of “Change” on a line. */
export function layoutOf(sheet: Sheet, box: Size, controls = 0, link = 0): Layout {
  const frame = box.width >= 1100 ? sideBySide(sheet, box) : stacked(sheet, box);
  const { card, size, padding } = frame;
  const inner = card.width - 2 * padding;
  const head = { left: card.left + padding, top: card.top + 4, width: inner - controls * size, height: 1.8 * size };
  const taken = Math.min(textWidth(sheet.title, size, true) + size, 0.55 * head.width);
  // A phone has the title and the source in rows of their own.
  const isNarrow = box.width < 560;
  const title = isNarrow ? head : { ...head, width: taken - size / 2 };
  const source = isNarrow
    ? { ...head, top: head.top + head.height, width: inner, height: 1.3 * size }
    : { ...head, left: head.left + taken, width: head.width - taken };
  const top = source.top + source.height + 2;
  const room = card.top + card.height - top - 6;
  // A whole number of rows fills the window, so that none is cut.
  const count = Math.max(1, Math.min(sheet.rows.length, Math.floor(room / (1.36 * size))));
  const pitch = Math.min(1.8 * size, room / count);
  const codeSize = Math.min(size - (isNarrow ? 2 : 1), 0.64 * pitch);
  const rows = placeRows(sheet.rows, { width: card.width, padding, pitch, codeSize, link: link * size });
  return { ...frame, title, source, window: { ...card, top, height: room }, rows, codeSize };
}

function sideBySide({ event, process }: Sheet, { width, height }: Size): Frame {
  const side = 0.178 * width;
  const column = (table: Table, left: number): readonly Cell[] => {
    const pitch = Math.min(tallestRow, (height - 8) / (table.fields.length + 1));
    return cellsOf(table).map((cell, i) => ({ ...cell, left, top: 5 + i * pitch, width: side, height: pitch }));
  };
  const card = { left: side + 18, top: 0, width: width - 2 * (side + 18), height };
  return { size: 19, padding: 22, card, cells: [...column(event, 0), ...column(process, width - side)] };
}

/** The fields flow above the card, and the variables below it. */
function stacked({ event, process }: Sheet, { width, height }: Size): Frame {
  const size = width < 800 ? 15 : 17;
  const pitch = 1.55 * size;
  const flow = (table: Table): readonly Cell[] => {
    let [right, top] = [0, 0];
    return cellsOf(table).map((cell) => {
      const own = Math.min(width, cellWidth(cell, size) + 2 * cellPadding);
      if (right + own > width) [right, top] = [0, top + pitch];
      right += own + 2;
      return { ...cell, left: right - own - 2, top, width: own, height: pitch };
    });
  };
  // The card keeps its place from step to step, unless a table needs more rows than usual.
  const heightOf = (cells: readonly Cell[]): number =>
    Math.max(cells.at(-1)?.top ?? 0, width < 560 ? pitch : 0) + pitch + 3;
  const [above, below] = [flow(event), flow(process)];
  const bottom = height - heightOf(below);
  const card = { left: 0, top: heightOf(above), width, height: bottom - heightOf(above) };
  return {
    size,
    padding: 12,
    card,
    cells: [...above, ...below.map((cell) => ({ ...cell, top: bottom + 3 + cell.top }))],
  };
}

const cellsOf = ({ title, fields }: Table): readonly Omit<Cell, keyof Box>[] => [
  { name: title, value: '', isLit: false, isTitle: true },
  ...fields.map((field) => ({ ...field, isTitle: false })),
];

export const cellWidth = ({ name, value, isTitle }: Omit<Cell, keyof Box>, size: number): number =>
  textWidth(name, size, isTitle) + (value === '' ? 0 : textWidth(`  ${value}`, size, true));

export const codeWidth = (text: string, size: number): number =>
  [...text].reduce((sum, character) => sum + (character < '\u2e80' ? 0.605 : 1), 0) * size;

function placeRows(
  rows: readonly SheetRow[],
  {
    width,
    padding,
    pitch,
    codeSize,
    link,
  }: Readonly<Record<'link' | 'width' | 'padding' | 'pitch' | 'codeSize', number>>,
): readonly PlacedRow[] {
  const indent = codeWidth('  ', codeSize);
  const leading = 1.3 * codeSize;
  // The values stand in one column after the longest line. One that is too wide for that moves to the left.
  const ends = rows.map(({ depth, pieces, place }) =>
    place ? padding + (depth + 1) * indent + codeWidth(joined(pieces), codeSize) : 0,
  );
  const column = Math.max(0.73 * width, ...ends);
  let bottom = 0;
  return rows.map((row) => {
    const top = bottom;
    const right = width - padding - (row.writable ? link : 0);
    const measure = (text: string): number =>
      isCode(row) ? codeWidth(text, codeSize) : textWidth(text, codeSize, true);
    const left = padding + row.depth * indent;
    const hanging = isCode(row) ? indent : 0;
    const texts = wrapped(row.pieces, (text, line) => left + Math.sign(line) * hanging + measure(text) <= right).map(
      (pieces, line) => ({ pieces, x: left + Math.sign(line) * hanging, y: top + pitch / 2 + line * leading }),
    );
    const last = texts.at(-1) ?? { pieces: [], x: left, y: top + pitch / 2 };
    const end = last.x + measure(joined(last.pieces)) + 0.6 * codeSize;
    const latest = Math.max(padding, right - textWidth(row.value, codeSize, true));
    const isBelow = row.value !== '' && end > latest;
    const valueAt = {
      x: Math.min(latest, column),
      y: last.y + (isBelow ? leading : 0),
    };
    bottom = valueAt.y + pitch / 2;
    return { ...row, top, height: bottom - top, texts, valueAt };
  });
}

export const isCode = ({ place, look }: SheetRow): boolean => place !== null || look === 'own';

export const joined = (pieces: readonly Piece[]): string => pieces.map(({ text }) => text).join('');

/** Breaks after a space or a Chinese character, but not before its punctuation. */
function wrapped(
  pieces: readonly Piece[],
  fits: (text: string, line: number) => boolean,
): readonly (readonly Piece[])[] {
  const lines: Piece[][] = [];
  for (const { text, isStruck } of pieces)
    for (const word of text.match(/\p{Script=Han}\p{P}*\s*|[^\s\p{Script=Han}]+\s*|\s+/gu) ?? []) {
      const line = lines.at(-1);
      const piece = { text: word, isStruck };
      if (line === undefined || !fits(joined(line) + word.trimEnd(), lines.length - 1)) lines.push([piece]);
      else if (line.at(-1)?.isStruck === isStruck) line.push({ text: `${line.pop()?.text}${word}`, isStruck });
      else line.push(piece);
    }
  return lines;
}

/** How far the rows must scroll to show the lit one, and the two after it or the user's function, if they fit. */
export function scrollOf({ rows, window }: Layout): number {
  const position = rows.findIndex(({ look }) => look === 'lit');
  const lit = rows[position];
  const fitsBelow = (top: number, row: PlacedRow): boolean => row.top + row.height - top <= window.height + 0.5;
  const own = rows[position + 1]?.look === 'own' ? rows.findLast(({ look }) => look === 'own') : undefined;
  if (lit === undefined || fitsBelow(0, own ?? lit)) return 0;
  const last = own ?? rows.slice(position, position + 3).at(-1) ?? lit;
  return rows.find((row) => row === lit || fitsBelow(row.top, last))?.top ?? 0;
}
