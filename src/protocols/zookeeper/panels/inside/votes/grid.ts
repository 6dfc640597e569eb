import type { ProcessId } from '../../../../../engine/kernel/ids';
import type { Canvas } from '../../../../../ui/panels/sheet';
import { type Folded, fold } from '../../../../../ui/views/inside/fold';
import { type BallotBox, isOpen } from './ballot-boxes';

/** A column for each box, and a row for each voter. */
export interface Grid {
  readonly isNarrow: boolean;
  readonly columns: Folded<BallotBox>;
  readonly rows: Folded<ProcessId>;
  readonly columnWidth: number;
  readonly rowHeight: number;
  readonly top: number;
  readonly rowsTop: number;
  readonly rowsBottom: number;
  readonly bottom: number;
  leftOf(column: number): number;
  middleOf(row: number): number;
}

const sizes = {
  wide: { left: 70, gap: 10, widest: 280, top: 30, head: 30, foot: 36, notes: 0, lowestRow: 22 },
  narrow: { left: 58, gap: 3, widest: 90, top: 48, head: 48, foot: 48, notes: 44, lowestRow: 27 },
};
const mostColumns = 7;
const highestRow = 40;
const padding = 3;

/** If not all fit, it keeps the chosen server, the candidate with the most votes, and then those that still vote. */
export function gridOf(
  boxes: readonly BallotBox[],
  chosen: ProcessId | null,
  { width, height, isNarrow }: Canvas,
): Grid {
  const { left, gap, widest, top, head, foot, notes, lowestRow } = sizes[isNarrow ? 'narrow' : 'wide'];
  const open = boxes.filter(isOpen);
  const favourite = open.toSorted((a, b) => b.supporters.length - a.supporters.length)[0]?.candidate;
  const columns = fold(boxes, mostColumns, (box) =>
    box.id === chosen ? 4 : box.id === favourite ? 3 : isOpen(box) ? (box.verdict === 'decided' ? 1 : 2) : 0,
  );
  const voters = [...new Set(open.flatMap(({ slots }) => slots.map(({ voter }) => voter)))].sort((a, b) => a - b);
  const rowsTop = top + head;
  const room = height - rowsTop - foot - notes - 2 * padding;
  const rows = fold(voters, Math.floor(room / lowestRow), (voter) =>
    Number(columns.shown.some(({ id }) => id === voter)),
  );
  const rowCount = Math.max(1, rows.shown.length + Math.sign(rows.hidden.length));
  const rowHeight = Math.min(highestRow, room / rowCount);
  const pitch = Math.min(widest, (width - left + gap) / Math.min(mostColumns, boxes.length));
  const rowsBottom = rowsTop + rowCount * rowHeight + 2 * padding;
  return {
    isNarrow,
    columns,
    rows,
    columnWidth: pitch - gap,
    rowHeight,
    top,
    rowsTop,
    rowsBottom,
    bottom: rowsBottom + foot,
    leftOf: (column) => left + column * pitch,
    middleOf: (row) => rowsTop + padding + (row + 0.5) * rowHeight,
  };
}
