import { type Arrow, type Drawing, type DrawnState, down } from '../../../engine/contract/diagram';
import { oncePer } from '../../../engine/kernel/once-per';
import { textWidth } from '../../../engine/text/text-width';
import { type Corridor, corridorsOf, isLabelledAbove, sideOfLoop } from './corridors';
import { type Size, sum } from './geometry';
import { reserve, type Track, totalOf, tracksFor, widen } from './tracks';
import { nameSize, roomFor, type Wording } from './wording';

/** A drawing at the least size at which all its texts have room. */
export interface Measured extends Size {
  readonly drawing: Drawing;
  readonly corridors: readonly Corridor[];
  readonly columns: readonly Track[];
  readonly rows: readonly Track[];
  roomOf(arrow: Arrow): Size;
}

export const padding = 11;
export const groupHead = 28;
export const loopReach = 28;
/** What a vertical arrow takes beside its label. */
export const laneWidth = 24;
const leastState: Size = { width: 80, height: 46 };
/** A state that no process is expected in has room for its name and small tokens. */
const lowState = 30;
/** A state of this width has several tokens beside its name. */
const roomyState = 225;
const shortestArrow = 26;

/** Labels that are wider than `limit` get two lines. Each state but `down` is at least as wide as its `seats`. */
export function measureDrawing(drawing: Drawing, wording: Wording, limit: number, seats = 0): Measured {
  const columns = tracksFor(drawing.states.map((state) => state.columns));
  const rows = tracksFor(drawing.states.map((state) => state.rows));
  const corridors = corridorsOf(drawing);
  // In a group, height is scarce. Only labels that stand side by side get two lines there.
  const unbroken = corridors
    .filter(({ first, along, arrows }) => first.group !== null && (along === 'columns' || arrows.length === 1))
    .flatMap(({ arrows }) => arrows);
  const roomOf = oncePer((arrow: Arrow) => {
    const hasOneLine = unbroken.includes(arrow) || sideOfLoop(drawing, arrow) === 'top';
    return roomFor(arrow, wording, hasOneLine ? Number.POSITIVE_INFINITY : limit);
  });
  const grid = { drawing, corridors, columns, rows, roomOf };
  const nameWidth = (id: string): number => textWidth(wording.name(id), nameSize, true) + 2 * padding;
  reserveMargins(grid);
  for (const corridor of corridors) reserveGap(grid, corridor);
  // Small states first: a state over several tracks then often has enough room already.
  for (const state of drawing.states.toSorted((a, b) => reachOf(a) - reachOf(b))) {
    widen(
      columns,
      state.columns,
      state.group !== null,
      Math.max(leastState.width, state.id === down ? 0 : seats, nameWidth(state.id)),
    );
    if (state.id !== down) reserve(columns[state.columns[0]], 'wish', roomyState);
    widen(rows, state.rows, state.group !== null, state.tone === 'faint' ? lowState : leastState.height);
  }
  for (const corridor of corridors) {
    const { along, first, lanes, arrows } = corridor;
    const [rooms, isInner] = [arrows.map(roomOf), first.group !== null];
    const width = sum(rooms.map((room) => room.width));
    if (isLabelledAbove(corridor))
      widen(columns, first.columns, true, nameWidth(first.group ?? '') + width / 2 - shortestArrow);
    else if (along === 'rows') widen(columns, lanes, isInner, width + rooms.length * laneWidth);
    else widen(rows, lanes, isInner, sum(rooms.map(({ height }) => height + 7)));
  }
  return { ...grid, width: totalOf(columns), height: totalOf(rows) };
}

type Grid = Omit<Measured, keyof Size>;

const reachOf = ({ columns, rows }: DrawnState): number => columns[1] - columns[0] + rows[1] - rows[0];

function reserveMargins({ drawing, columns, rows, roomOf }: Grid): void {
  for (const group of drawing.states.filter(({ isGroup }) => isGroup)) {
    reserve(columns[group.columns[0]], 'before', padding);
    reserve(columns[group.columns[1]], 'after', padding);
    // Processes gather in the last state of a group.
    reserve(columns[group.columns[1]], 'wish', 1.6 * roomyState);
    reserve(rows[group.rows[0]], 'before', groupHead);
    reserve(rows[group.rows[1]], 'after', 8);
  }
  for (const arrow of drawing.arrows) {
    const side = sideOfLoop(drawing, arrow);
    if (side === 'top') reserve(rows[0], 'gap', loopReach + 2);
    if (side === 'left') reserve(columns[0], 'gap', loopReach + roomOf(arrow).width + 6);
  }
}

function reserveGap(grid: Grid, corridor: Corridor): void {
  const { along, first, second, arrows } = corridor;
  const needs = arrows.map(grid.roomOf).map(({ width, height }) => (along === 'columns' ? width + 18 : height + 12));
  const length = isLabelledAbove(corridor) ? shortestArrow : Math.max(...needs);
  const [start, end] = [first[along][1] + 1, second[along][0]];
  const padded = first.group === null ? 0 : (grid[along][start - 1]?.after ?? 0) + (grid[along][end]?.before ?? 0);
  if (start === end) reserve(grid[along][end], 'gap', length - padded);
  else
    widen(grid[along], [start, end - 1], false, length - (grid[along][start]?.gap ?? 0) - (grid[along][end]?.gap ?? 0));
}
