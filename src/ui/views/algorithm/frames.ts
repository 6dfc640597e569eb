import { textWidth } from '../../../engine/text/text-width';
import type { Box } from '../../layout/box';
import type { Field, Sheet, Table } from './sheet';

/** Where the card with the code stands, and the fields around it. */
export interface Frame {
  /** The size of ordinary text. */
  readonly size: number;
  /** A text that does not fit shrinks to this size, and then loses its end. */
  readonly smallest: number;
  readonly cells: readonly Cell[];
  readonly card: Box;
  readonly padding: number;
}

/** A field, or the title of its table. */
interface Entry extends Field {
  readonly isTitle: boolean;
}

export interface Cell extends Entry, Box {}

export type Size = Pick<Box, 'width' | 'height'>;

export const cellPadding = 8;
const tallestRow = 34;
const [usualSize, smallest] = [19, 12];
/** In ems. A lower box with large text has no room for all fields. */
export const roomyHeight = 16;

export function frameOf(sheet: Sheet, box: Size, leastText: number): Frame {
  if (leastText > 0 && leastText <= usualSize && box.width < 560) return narrow(sheet, box);
  if (leastText <= usualSize)
    return box.width >= 1100 ? sideBySide(sheet, box) : stacked(sheet, box, box.width < 800 ? 15 : 17);
  const arrange = box.height >= roomyHeight * leastText ? stacked : withUsedFields;
  return { ...arrange(sheet, box, leastText), smallest: leastText };
}

/** The title, the source and three lines of code. */
const leastCard = 125;

/** In a low box, long lists of variables would leave the handler no room. */
function narrow(sheet: Sheet, box: Size): Frame {
  const whole = stacked(sheet, box, 15);
  return whole.card.height >= leastCard ? whole : withUsedFields(sheet, box, 15);
}

function sideBySide({ event, process }: Sheet, { width, height }: Size): Frame {
  const side = 0.178 * width;
  const column = (table: Table, left: number): readonly Cell[] => {
    const entries = entriesOf(table).flatMap((entry) => linesOf(entry, side, 0.85 * usualSize));
    const pitch = Math.min(tallestRow, (height - 8) / entries.length);
    return entries.map((entry, i) => ({ ...entry, left, top: 5 + i * pitch, width: side, height: pitch }));
  };
  const card = { left: side + 18, top: 0, width: width - 2 * (side + 18), height };
  return {
    size: usualSize,
    smallest,
    padding: 22,
    card,
    cells: [...column(event, 0), ...column(process, width - side)],
  };
}

/** The fields flow above the card, and the variables below it. */
function stacked({ event, process }: Sheet, { width, height }: Size, size: number): Frame {
  const [above, below] = [flowed(entriesOf(event), width, size), flowed(entriesOf(process), width, size)];
  // The card keeps its place from step to step, unless a table needs more rows than usual.
  const roomFor = (cells: readonly Cell[]): number =>
    Math.max(heightOf(cells), (width < 560 ? 2 : 1) * pitchOf(size)) + 3;
  const bottom = height - roomFor(below);
  const card = { left: 0, top: roomFor(above), width, height: bottom - roomFor(above) };
  return { size, smallest, padding: 12, card, cells: [...above, ...lowered(below, bottom + 3)] };
}

/** The handler gets the room. Below it stand the fields that its lit line uses, and others as far as they fill the line. */
function withUsedFields({ event, process }: Sheet, { width, height }: Size, size: number): Frame {
  const cellsWith = (some: readonly Field[]): readonly Cell[] => {
    const tables = [event, process].map(({ title, fields }) => ({
      title,
      fields: fields.filter((field) => some.includes(field)),
    }));
    return flowed(tables.filter(({ fields }) => fields.length > 0).flatMap(entriesOf), width, size);
  };
  const all = [...process.fields, ...event.fields].sort((a, b) => Number(b.isLit) - Number(a.isLit));
  const most = pitchOf(size) * Math.min(2, Math.floor(height / size / 4.4));
  const shown: Field[] = [];
  for (const field of all) {
    const room = field.isLit ? most : Math.max(pitchOf(size), heightOf(cellsWith(shown)));
    if (heightOf(cellsWith([...shown, field])) <= room) shown.push(field);
  }
  const cells = cellsWith(shown);
  const bottom = height - Math.max(pitchOf(size), heightOf(cells));
  return {
    size,
    smallest,
    padding: 12,
    card: { left: 0, top: 0, width, height: bottom - 2 },
    cells: lowered(cells, bottom),
  };
}

const pitchOf = (size: number): number => Math.min(1.55 * size, size + 9);
const heightOf = (cells: readonly Cell[]): number => Math.max(0, ...cells.map(({ top, height }) => top + height));
const lowered = (cells: readonly Cell[], by: number): readonly Cell[] =>
  cells.map((cell) => ({ ...cell, top: cell.top + by }));

function flowed(entries: readonly Entry[], width: number, size: number): readonly Cell[] {
  let [right, top] = [0, 0];
  return entries
    .flatMap((entry) => linesOf(entry, width, size))
    .map((entry) => {
      const own = Math.min(width, cellWidth(entry, size) + 2 * cellPadding);
      if (right + own > width) [right, top] = [0, top + pitchOf(size)];
      right += own + 2;
      return { ...entry, left: right - own - 2, top, width: own, height: pitchOf(size) };
    });
}

const mostLines = 3;

/** A list that is too wide continues on further lines. */
function linesOf(entry: Entry, width: number, size: number): readonly Entry[] {
  const [first = '', ...words] = entry.value.split(' ');
  const lines: Entry[] = [];
  let line = { ...entry, value: first };
  for (const word of words) {
    const longer = { ...line, value: `${line.value} ${word}` };
    const breaks = lines.length < mostLines - 1 && cellWidth(longer, size) > width - 2 * cellPadding;
    if (breaks) lines.push({ ...line, value: line.value.trimEnd() });
    line = breaks ? { ...entry, name: '', value: word } : longer;
  }
  return [...lines, line];
}

const entriesOf = ({ title, fields }: Table): readonly Entry[] => [
  { name: title, value: '', isLit: false, isTitle: true },
  ...fields.map((field) => ({ ...field, isTitle: false })),
];

export const cellWidth = ({ name, value, isTitle }: Entry, size: number): number =>
  textWidth(name, size, isTitle) + (value === '' ? 0 : textWidth(`  ${value}`, size, true));
