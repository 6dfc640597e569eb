import { piecewise } from 'd3-interpolate';
import { line } from 'd3-shape';
import type { Measures } from '../measures';
import type { Box, Row } from './row';
import { sizes } from './sizes';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The way of a message through the sky. It starts and ends above a card. The further it goes, the higher. */
export interface Way {
  readonly length: number;
  /** The place after this share of the way, from 0 to 1. */
  at(share: number): Point;
  /** The share at which the way reaches this x. Zero if it never does. */
  shareAt(x: number): number;
}

const pieces = 64;
/** The exponent of the curve: 1 is an ellipse, and smaller numbers make it squarer. */
const roundness = 0.74;

/** Finds the way between two processes. It computes each way once. `steps` says how much higher cards stand. */
export function waysOver(
  row: Row,
  measures: Measures,
  steps: readonly number[] = [],
): (from: number, to: number) => Way {
  const known = new Map<number, Way>();
  return (from, to) => {
    const key = from * row.boxes.length + to;
    const way = known.get(key) ?? wayBetween(from, to, row, measures, steps);
    known.set(key, way);
    return way;
  };
}

function wayBetween(
  from: number,
  to: number,
  { boxes, top, cuts }: Row,
  { sky, kind }: Measures,
  steps: readonly number[],
): Way {
  const [a, b] = [boxes[from], boxes[to]] as [Box, Box];
  const direction = Math.sign(b.place - a.place);
  const [start, end] = [portOf(a, b, boxes.length - 1, -1), portOf(b, a, boxes.length - 1, 1)];
  // A cut has a sign at its upper end.
  const reach = (top - sky.top) * (cuts.length === 0 ? 1 : 0.72) - 20;
  const lowest = reach * 0.3;
  const share = (Math.abs(b.place - a.place) - 1) / Math.max(boxes.length - 2, 1);
  // Each direction has its own height, so that two messages that pass each other do not touch.
  const wanted = lowest + share * (reach - lowest) + direction * 7;
  // Even in a low sky, a message passes above the cards.
  const height = Math.max(wanted, sizes[kind].message / 2);
  const [middle, radius] = [(start + end) / 2, Math.abs(end - start) / 2];
  const feet = [from, to].map((position) => top - sky.turn - (steps[position] ?? 0)) as [number, number];
  return wayAlong(
    Array.from({ length: pieces + 1 }, (_, i) => {
      const [cosine, sine] = [Math.cos((Math.PI * i) / pieces), Math.sin((Math.PI * i) / pieces)];
      const foot = i < pieces / 2 ? feet[0] : feet[1];
      return {
        x: middle - direction * radius * Math.sign(cosine) * Math.abs(cosine) ** roundness,
        y: foot + (top - height - foot) * Math.max(sine, 0) ** roundness,
      };
    }),
  );
}

/** Each pair of processes has its own place above the card. What leaves (-1) starts next to what arrives (1). */
function portOf({ x, width, place: own }: Box, other: Box, others: number, lane: -1 | 1): number {
  const place = other.place < own ? own - other.place - 1 : own + others - other.place;
  const pitch = (width * 0.94) / others;
  return x + width / 2 + pitch * (place + 0.5 - others / 2) + (lane * pitch) / 4;
}

function wayAlong(curve: readonly Point[]): Way {
  const { points, length } = evenly(curve);
  const along = piecewise(straightBetween, [...points]);
  const at = (share: number): Point => along(Math.min(Math.max(share, 0), 1));
  return { length, at, shareAt: (x) => shareOf(points, x) };
}

/** D3's own interpolator for objects returns the same object each time, but callers keep their points. */
const straightBetween =
  (a: Point, b: Point) =>
  (share: number): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });

/** Ways go from left to right or from right to left, so they reach each x only once. */
function shareOf(points: readonly Point[], x: number): number {
  const i = points.findIndex((point, k) => k > 0 && (point.x - x) * ((points[k - 1] as Point).x - x) <= 0);
  const [a, b] = [points[i - 1], points[i]];
  return a === undefined || b === undefined ? 0 : (i - 1 + (x - a.x) / (b.x - a.x || 1)) / pieces;
}

/** Points on a curve at equal distances, so that a message moves evenly. */
function evenly(curve: readonly Point[]): { readonly points: readonly Point[]; readonly length: number } {
  const ends = [0];
  for (const [i, { x, y }] of curve.entries()) {
    const next = curve[i + 1];
    if (next !== undefined) ends.push((ends[i] ?? 0) + Math.hypot(next.x - x, next.y - y));
  }
  const length = ends.at(-1) ?? 0;
  let i = 0;
  const points = Array.from({ length: pieces + 1 }, (_, k): Point => {
    const goal = (length * k) / pieces;
    while (i < pieces - 1 && (ends[i + 1] ?? 0) < goal) i++;
    const [a, b, start = 0, end = 0] = [curve[i] as Point, curve[i + 1] as Point, ends[i], ends[i + 1]];
    return straightBetween(a, b)((goal - start) / (end - start || 1));
  });
  return { points, length };
}

export const translateTo = ({ x, y }: Point): string => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

/** A part of a way as the data of an SVG path. */
export function pathAlong(way: Way, from: number, to: number): string {
  if (to <= from) return '';
  const count = Math.min(50, Math.ceil(((to - from) * way.length) / 6) + 2);
  const points = Array.from({ length: count + 1 }, (_, i) => way.at(from + ((to - from) * i) / count));
  return pathThrough(points) ?? '';
}

const pathThrough = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
).digits(1);
