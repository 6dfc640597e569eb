import {
  around,
  cheapest,
  lengthOf,
  overlap,
  type Point,
  pointAlong,
  type Rect,
  type Size,
  stripsOf,
} from './geometry';

export interface Route {
  readonly points: readonly Point[];
  readonly label: Rect;
  /** How the text stands in its room. `line` is centred, and leaves a gap for the arrow between two lines. */
  readonly anchor: 'start' | 'middle' | 'end' | 'line';
}

interface Wanted {
  readonly from: Rect;
  readonly to: Rect;
  readonly room: Size;
}

/** What is drawn already. */
interface Surroundings {
  readonly size: Size;
  readonly states: readonly Rect[];
  readonly groups: readonly Rect[];
  readonly routes: readonly Route[];
}

/** The distance at which an arrow passes a state. A diagram has this much room around it. */
export const clearance = 5;
const stub = 16;
const bendCost = 30;
/** The number of good lines for which we look for the place of a label. */
const shortlist = 6;

/** Finds a way for an arrow that has no corridor, and a place for its label. Both cover as little as possible. */
export function detour({ from, to, room }: Wanted, { size, states, groups, routes }: Surroundings): Route {
  const texts = [...states, ...routes.map(({ label }) => label)];
  const arrows = routes.flatMap(({ points }) => stripsOf(points, 10));
  const bounds = around([size.width / 2, size.height / 2], {
    width: size.width + 2 * clearance + 2,
    height: size.height + 2 * clearance + 2,
  });
  const costOf = (rect: Rect): number =>
    12 * (covered(rect, texts) + rect.width * rect.height - overlap(rect, bounds)) +
    7 * covered(rect, arrows) +
    covered(rect, groups);
  const lines = bestLines(linesBetween(from, to, [...states, ...groups]), costOf);
  const labelled = lines.flatMap(({ points, cost }) =>
    placesBeside(points, room).map((label) => ({
      points,
      label,
      cost: cost + costOf(label) + covered(label, stripsOf(points, 8)),
    })),
  );
  const { points, label } = cheapest(labelled, ({ cost }) => Math.round(cost));
  return { points, label, anchor: 'middle' };
}

interface PricedLine {
  readonly points: readonly Point[];
  readonly cost: number;
}

/** The cheapest lines. Most of the others are too dear after a leg or two, so we stop there. */
function bestLines(lines: readonly (readonly Point[])[], costOf: (strip: Rect) => number): readonly PricedLine[] {
  let best: readonly PricedLine[] = [];
  for (const points of lines) {
    const limit = best[shortlist - 1]?.cost ?? Number.POSITIVE_INFINITY;
    let cost = 0;
    for (const strip of stripsOf(points))
      if (cost < limit) cost += bendCost + strip.width + strip.height + costOf(strip);
    // Many streets give the same line.
    if (cost < limit && best.every((line) => line.cost !== cost))
      best = [...best, { points, cost }].sort((a, b) => a.cost - b.cost).slice(0, shortlist);
  }
  return best;
}

const covered = (rect: Rect, others: readonly Rect[]): number =>
  others.reduce((area, other) => area + overlap(rect, other), 0);

/** The lines that leave one state, follow a street along the edge of any state, and enter the other. */
function linesBetween(from: Rect, to: Rect, states: readonly Rect[]): readonly (readonly Point[])[] {
  const xs = new Set(states.flatMap(({ x, width }) => [x - clearance, x + width + clearance]));
  const ys = new Set(states.flatMap(({ y, height }) => [y - clearance, y + height + clearance]));
  const lines = doorsOf(from, clearance).flatMap(([start, a]) =>
    doorsOf(to, stub)
      .filter(([end]) => lengthOf([start, end]) > 0)
      .flatMap(([end, b]) => [
        ...[...xs, b[0]].map((x): Point[] => [start, a, [x, a[1]], [x, b[1]], b, end]),
        ...[...ys, b[1]].map((y): Point[] => [start, a, [a[0], y], [b[0], y], b, end]),
      ]),
  );
  return lines.map(cornersOf).filter((line) => lengthOf(line.slice(-2)) >= stub - 1);
}

/** Points on the edge of a state, each with a point in front of it. They are near the corners, because straight arrows take the middle. */
function doorsOf({ x, y, width, height }: Rect, out: number): readonly (readonly [Point, Point])[] {
  const door = (at: Point, dx: number, dy: number): [Point, Point] => [at, [at[0] + dx, at[1] + dy]];
  return [
    ...[x + 14, x + width - 14].flatMap((at) => [door([at, y], 0, -out), door([at, y + height], 0, out)]),
    ...[y + 10, y + height - 10].flatMap((at) => [door([x, at], -out, 0), door([x + width, at], out, 0)]),
  ];
}

/** Drops the points at which a line does not turn. */
function cornersOf(points: readonly Point[]): readonly Point[] {
  const corners: Point[] = [];
  for (const point of points) {
    const isInLine = (axis: number): boolean =>
      corners.at(-1)?.[axis] === point[axis] && corners.at(-2)?.[axis] === point[axis];
    while (isInLine(0) || isInLine(1)) corners.pop();
    corners.push(point);
  }
  return corners;
}

/** Places on a line and on each side of it, from its middle outwards. */
function placesBeside(points: readonly Point[], room: Size): readonly Rect[] {
  const [dx, dy] = [room.width / 2 + 7, room.height / 2 + 4];
  const length = lengthOf(points);
  return Array.from({ length: 23 }, (_, i) => 0.5 + ((-1) ** i * Math.ceil(i / 2)) / 24).flatMap((share) => {
    const [x, y] = pointAlong(points, share * length);
    return [
      ...[-dy, dy].map((up) => around([x, y + up], room)),
      ...[dx, -dx, 0].map((aside) => around([x + aside, y], room)),
    ];
  });
}
