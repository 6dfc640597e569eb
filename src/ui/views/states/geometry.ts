import { interpolateNumber } from 'd3-interpolate';

export type Point = readonly [x: number, y: number];

export interface Size {
  readonly width: number;
  readonly height: number;
}
export interface Rect extends Size {
  readonly x: number;
  readonly y: number;
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** The item with the least cost. Of equal ones, the first. */
export const cheapest = <T>(items: readonly T[], costOf: (item: T) => number): T =>
  items.map((item) => ({ item, cost: costOf(item) })).reduce((best, each) => (each.cost < best.cost ? each : best))
    .item;

export const around = ([x, y]: Point, { width, height }: Size): Rect => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

/** The area that two rectangles share. */
export const overlap = (a: Rect, b: Rect): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

const legsOf = (points: readonly Point[]): readonly (readonly [Point, Point])[] =>
  points.slice(1).map((end, i) => [points[i] ?? end, end]);
const distance = ([from, to]: readonly [Point, Point]): number => Math.hypot(to[0] - from[0], to[1] - from[1]);

export const lengthOf = (points: readonly Point[]): number => sum(legsOf(points).map(distance));

/** The point at this distance from the start of a line. */
export function pointAlong(points: readonly Point[], length: number): Point {
  let left = length;
  for (const [from, to] of legsOf(points)) {
    const share = left / distance([from, to]);
    if (share < 1) return [interpolateNumber(from[0], to[0])(share), interpolateNumber(from[1], to[1])(share)];
    left -= distance([from, to]);
  }
  return points.at(-1) ?? [0, 0];
}

/** The rectangles that a line of horizontal and vertical legs covers. */
export const stripsOf = (points: readonly Point[], thickness = 2): readonly Rect[] =>
  legsOf(points).map(([[x1, y1], [x2, y2]]) =>
    around([(x1 + x2) / 2, (y1 + y2) / 2], {
      width: Math.abs(x2 - x1) || thickness,
      height: Math.abs(y2 - y1) || thickness,
    }),
  );

export const rounded = (value: number): number => Math.round(value * 10) / 10;
export const written = (point: Point): string => point.map(rounded).join(' ');

const headLength = 11;
const cornerRadius = 9;

/** The paths of an arrow: a line with round corners, and its head. */
export function arrowPaths(points: readonly Point[]): { readonly line: string; readonly head: string } {
  const [tip = [0, 0], before = tip] = points.toReversed();
  const [dx, dy] = [Math.sign(tip[0] - before[0]) * headLength, Math.sign(tip[1] - before[1]) * headLength];
  const [x, y] = [tip[0] - dx, tip[1] - dy];
  const legs = legsOf([...points.slice(0, -1), [x, y]]).map((leg, i) => {
    const inset = Math.min(cornerRadius, distance(leg) / 2);
    const start = i === 0 ? `M${written(leg[0])}` : `Q${written(leg[0])} ${written(pointAlong(leg, inset))}`;
    return `${start}L${written(pointAlong(leg, distance(leg) - inset))}`;
  });
  return {
    line: `${legs.join('')}L${written([x, y])}`,
    head: `M${written(tip)}L${written([x + dy / 2, y - dx / 2])} ${written([x - dy / 2, y + dx / 2])}Z`,
  };
}
