import type { Cell, Place } from '../../engine/contract/story';
import { markWidth } from './mark';

export interface CellPlace {
  readonly cell: Cell;
  /** Its centre, from the left end of the log. */
  readonly x: number;
  readonly width: number;
}

export interface CellRow {
  readonly places: readonly CellPlace[];
  /** The number of older entries that have no room. */
  readonly earlier: number;
  readonly width: number;
  readonly height: number;
}

export interface AlignedLog {
  /** Null if the shared columns would hide what matters in this log. Then its card shows its newest entries. */
  readonly cells: CellRow | null;
  /** Whether the columns begin after the first index, so that only numbers can tell where they are. */
  readonly needsIndexes: boolean;
}

/** An entry with a ring around it needs more room on both sides. */
export type RowCell = Cell & { readonly isRinged?: boolean };

const gap = 5;
const ring = 3;
/** Stands before the newest entries in place of the earlier ones. */
export const earlierMark = '…';

/** Places the newest entries of a log that fit. It always shows the newest one. A skipped slot leaves a gap. */
export function cellsWithin(
  cells: readonly RowCell[],
  earlier: number,
  room: number,
  height: number,
  least = 1,
): CellRow {
  // The mark for earlier entries matters more than the size, and so do the `least` newest ones. But a row must not leave its card.
  for (const scale of [1, 0.85, 0.7])
    for (let left = 0; left === 0 || left <= cells.length - least; left++) {
      const row = rowOf(cells.slice(left), earlier + left, height * scale);
      if (row.width <= room) return row;
    }
  return least > 1 ? cellsWithin(cells, earlier, room, height) : rowOf(cells.slice(-1), 0, height * 0.7);
}

function rowOf(cells: readonly RowCell[], earlier: number, height: number): CellRow {
  const start = earlier === 0 ? 0 : height * 0.6 + gap;
  let end = start;
  let slot = cells[0]?.slot ?? 0;
  const places = cells.map((cell): CellPlace => {
    const width = markWidth({ form: 'entry', label: cell.label }, height);
    end += (cell.slot - slot) * (width + gap);
    slot = cell.slot + 1;
    const taken = width + (cell.isRinged ? 2 * ring : 0);
    const x = end + taken / 2;
    end += taken + gap;
    return { cell, x, width };
  });
  return { places, earlier, width: Math.max(0, end - gap), height };
}

/** Whether the blocks show only their terms, as in Raft. Then only its place tells which entry a block is. */
export const hasTermLabels = (places: readonly Place[]): boolean =>
  places.some(({ cells }) => cells.length > 0) &&
  places.every(({ cells }) => cells.every(({ label, era }) => label === String(era)));

export interface Log {
  readonly cells: readonly RowCell[];
  readonly earlier: number;
}

/** Gives all logs the same columns: the newest indexes that fit. The blocks shrink a little if that shows them all. */
export function linedUp(logs: readonly Log[], room: number, height: number): readonly CellRow[] {
  const slots = logs.flatMap(({ cells }) => cells.map(({ slot }) => slot));
  const last = Math.max(...slots);
  const first = Math.max(Math.min(...slots), last + 1 - Math.max(...logs.map(({ cells }) => cells.length)));
  const fits = (rows: readonly CellRow[]): boolean => rows.every(({ width }) => width <= room);
  for (let from = first; from < last; from++)
    for (const scale of from === 0 ? [1, 0.85] : [1]) {
      const rows = rowsFrom(from, last, logs, height * scale);
      if (fits(rows)) return rows;
    }
  return rowsFrom(last, last, logs, height);
}

function rowsFrom(from: number, last: number, logs: readonly Log[], height: number): readonly CellRow[] {
  const widthOf = ({ label }: Cell): number => markWidth({ form: 'entry', label }, height);
  const all = logs.flatMap(({ cells }) => cells);
  let end = from === 0 ? 0 : height * 0.6 + gap;
  const columns = Array.from({ length: last + 1 - from }, (_, i) => {
    const column = all.filter(({ slot }) => slot === from + i);
    const margin = column.some(({ isRinged }) => isRinged) ? ring : 0;
    const left = end + margin;
    const width = Math.max(height, ...column.map(widthOf));
    end = left + width + margin + gap;
    return { x: left + width / 2, width };
  });
  return logs.map(({ cells, earlier }) => ({
    places: cells.flatMap((cell) => {
      const column = columns[cell.slot - from];
      return column === undefined ? [] : { cell, ...column };
    }),
    earlier: Math.max(earlier, Math.min(from, 1 + (cells.at(-1)?.slot ?? -1))),
    width: end - gap,
    height,
  }));
}

/** On a phone: the indexes that every card shows, so that a column is one index in all logs. */
export interface Columns {
  readonly from: number;
  readonly to: number;
  readonly height: number;
}

/** Null if the label of an entry already says which one it is. In Raft, it is only the term. */
export function columnsOf(places: readonly Place[], room: number, height: number): Columns | null {
  const cells = places.flatMap((place) => place.cells);
  if (!hasTermLabels(places)) return null;
  const to = 1 + Math.max(...cells.map(({ slot }) => slot));
  // A whole log in small blocks shows where two logs part.
  const whole = Math.min(height, Math.floor((room + near) / to) - near);
  const size = whole >= 11 ? whole : height * 0.66;
  const most = (room + near) / (size + near);
  return { from: to <= most ? 0 : Math.min(to - 1, to - Math.floor(most - 0.6)), to, height: size };
}

const near = 3;

export function cellsIn({ from, to, height }: Columns, { cells, earlier }: Pick<Place, 'cells' | 'earlier'>): CellRow {
  const pitch = height + near;
  const start = from === 0 ? 0 : 0.6 * pitch;
  const places = cells
    .filter(({ slot }) => slot >= from)
    .map((cell) => ({ cell, x: start + (cell.slot - from) * pitch + height / 2, width: height }));
  const length = 1 + (cells.at(-1)?.slot ?? earlier - 1);
  return {
    places,
    earlier: Math.max(earlier, Math.min(from, length)),
    width: start + (to - from) * pitch - near,
    height,
  };
}
