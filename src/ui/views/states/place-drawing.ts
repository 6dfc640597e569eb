import type { Arrow, Drawing, DrawnState } from '../../../engine/contract/diagram';
import { oncePer } from '../../../engine/kernel/once-per';
import { textWidth } from '../../../engine/text/text-width';
import { type Corridor, isLabelledAbove, sideOfLoop, stateIn } from './corridors';
import { detour, type Route } from './detour';
import { around, type Point, type Rect, type Size, sum } from './geometry';
import { groupHead, laneWidth, loopReach, type Measured, padding } from './measure-drawing';
import { type Extent, extentOf, stretched } from './tracks';
import { lineHeight, nameSize, type Wording } from './wording';

/** A drawing with coordinates. Its upper left corner is the origin. */
export interface Placed extends Size {
  readonly drawing: Drawing;
  rectOf(state: DrawnState): Rect;
  routeOf(arrow: Arrow): Route;
}

export function placeDrawing(measured: Measured, size: Size, wording: Wording): Placed {
  const { drawing, corridors, roomOf } = measured;
  const grid = {
    ...measured,
    columns: stretched(measured.columns, size.width),
    rows: stretched(measured.rows, size.height),
  };
  const rectOf = oncePer(({ columns, rows, group }: DrawnState): Rect => {
    const [x, right] = extentOf(grid.columns, columns, group !== null);
    const [y, bottom] = extentOf(grid.rows, rows, group !== null);
    return { x, y, width: right - x, height: bottom - y };
  });
  const routes = new Map(corridors.flatMap((corridor) => straightRoutes(grid, corridor)));
  const states = drawing.states.filter(({ isGroup }) => !isGroup).map(rectOf);
  const groups = drawing.states.filter(({ isGroup }) => isGroup);
  const names = groups.map((group) => ({
    ...rectOf(group),
    width: textWidth(wording.name(group.id), nameSize, true) + padding,
    height: groupHead,
  }));
  const find = (arrow: Arrow): Route => {
    const [from, to] = [rectOf(stateIn(drawing, arrow.from)), rectOf(stateIn(drawing, arrow.to))];
    const side = sideOfLoop(drawing, arrow);
    if (side !== null) return loop(from, side, roomOf(arrow));
    return detour(
      { from, to, room: roomOf(arrow) },
      { size, states: [...states, ...names], groups: groups.map(rectOf), routes: [...routes.values()] },
    );
  };
  for (const arrow of drawing.arrows) if (arrow.label !== null && !routes.has(arrow)) routes.set(arrow, find(arrow));
  return { ...size, drawing, rectOf, routeOf: oncePer((arrow: Arrow) => routes.get(arrow) ?? find(arrow)) };
}

function straightRoutes(grid: Measured, corridor: Corridor): readonly (readonly [Arrow, Route])[] {
  const { along, first, second, lanes, arrows } = corridor;
  const [, start] = extentOf(grid[along], first[along], first.group !== null);
  const [end] = extentOf(grid[along], second[along], second.group !== null);
  const sides = extentOf(along === 'columns' ? grid.rows : grid.columns, lanes, first.group !== null);
  const rooms = arrows.map(grid.roomOf);
  return arrows.map((arrow, position) => {
    const ends: Extent = arrow.from === first.id ? [start, end] : [end, start];
    const lane = { ends, sides, rooms, position, room: grid.roomOf(arrow) };
    return [arrow, along === 'rows' ? vertical(lane) : horizontal(lane, isLabelledAbove(corridor))];
  });
}

/** One arrow of a corridor. `rooms` has the labels of all its arrows. */
interface Lane {
  readonly ends: Extent;
  readonly sides: Extent;
  readonly rooms: readonly Size[];
  readonly room: Size;
  readonly position: number;
}

/** A label of one line stands on its arrow. With two lines, the arrow runs between them. */
function horizontal({ ends, sides: [top, bottom], rooms, room, position }: Lane, isAbove: boolean): Route {
  const heights = rooms.map(({ height }) => height);
  const spare = (bottom - top - sum(heights)) / rooms.length;
  const labelTop = top + sum(heights.slice(0, position)) + (position + 0.5) * spare;
  const y = rooms.length === 1 ? (top + bottom) / 2 : labelTop + lineHeight - (room.height > lineHeight ? 0 : 3);
  return {
    points: ends.map((x): Point => [x, y]),
    label: { ...room, x: (sum(ends) - room.width) / 2, y: (isAbove ? top - 2 : y) - lineHeight - 3 },
    anchor: 'line',
  };
}

/** A label stands on the right of its arrow. Of two arrows, the left one has it on the left. */
function vertical({ ends, sides: [left, right], rooms, room, position }: Lane): Route {
  const isLeft = rooms.length > 1 && position === 0;
  const offset = (rooms[0]?.width ?? 0) - (rooms[1]?.width ?? 0);
  const x =
    rooms.length === 1
      ? Math.min((left + right) / 2, right - room.width - 10)
      : (left + right + offset + (isLeft ? -laneWidth : laneWidth)) / 2;
  return {
    points: ends.map((y): Point => [x, y]),
    label: around([x + (isLeft ? -1 : 1) * (9 + room.width / 2), sum(ends) / 2], room),
    anchor: isLeft ? 'end' : 'start',
  };
}

function loop({ x, y, width, height }: Rect, side: 'top' | 'left', room: Size): Route {
  const at = (along: number, out: number): Point =>
    side === 'top' ? [x + width / 2 + along, y - out] : [x - out, y + height / 2 + along];
  const points = [at(-15, 0), at(-15, loopReach), at(15, loopReach), at(15, 0)];
  return side === 'top'
    ? { points, label: around(at(25 + room.width / 2, 17), room), anchor: 'start' }
    : { points, label: around(at(0, loopReach + 6 + room.width / 2), room), anchor: 'end' };
}
