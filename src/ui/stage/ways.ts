import { interpolateNumber } from 'd3-interpolate';
import type { Measures } from '../layout/measures';
import type { Box, Row } from './row';
import { sizes } from './sizes';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The way of a message through the sky. It starts and ends on a card. The further it goes, the higher. */
export interface Way {
  readonly length: number;
  /** The place after this share of the way, from 0 to 1. */
  at(share: number): Point;
  /** The share at which the way reaches this x. Zero if it never does. */
  shareAt(x: number): number;
  /** The part between two shares, as the data of an SVG path. */
  path(from: number, to: number): string;
}

const pieces = 64;

/** Finds the way between two processes. It computes each way once. Both directions share one arc, which is also their wire. */
export function waysOver(row: Row, measures: Measures): (from: number, to: number) => Way {
  const known = new Map<number, Way>();
  return (from, to) => {
    const key = from * row.boxes.length + to;
    const way = known.get(key) ?? wayBetween(from, to, row, measures);
    known.set(key, way);
    return way;
  };
}

function wayBetween(from: number, to: number, { boxes, top, cuts }: Row, { sky, kind }: Measures): Way {
  const [a, b] = [boxes[from], boxes[to]] as [Box, Box];
  const others = Math.max(boxes.length - 1, 1);
  const [start, end] = [portOf(a, b, others), portOf(b, a, others)];
  // A cut has a sign at its upper end.
  const sign = cuts.length === 0 ? 0 : sizes[kind].kept * 1.5;
  const highest = top - sky.top - sign - sizes[kind].message / 2;
  const lowest = Math.max(highest * Math.max(0.3, 1 / boxes.length), sky.turn);
  // In a long row most ways are short, so those get more of the sky.
  const share = (Math.max(Math.abs(b.place - a.place) - 1, 0) / Math.max(others - 1, 1)) ** (others > 4 ? 0.75 : 1);
  // Even in a low sky, a message passes above the cards.
  const height = Math.max(interpolateNumber(lowest, highest)(share), sky.turn);
  return halfEllipse({ start, end, foot: top, height });
}

/** Each pair of processes has its own place on the card. The nearest are outermost, so the arcs of one card never cross. */
function portOf({ x, width, place: own }: Box, other: Box, others: number): number {
  const place = other.place < own ? own - other.place - 1 : own + others - other.place;
  return x + width / 2 + ((width * 0.56) / others) * (place + 0.5 - others / 2);
}

function halfEllipse({ start, end, foot, height }: Readonly<Record<'start' | 'end' | 'foot' | 'height', number>>): Way {
  const radius = (end - start) / 2;
  const pointAt = (angle: number): Point => ({
    x: start + radius * (1 - Math.cos(angle)),
    y: foot - height * Math.sin(angle),
  });
  const angles = Array.from({ length: pieces + 1 }, (_, i) => (Math.PI * i) / pieces);
  let length = 0;
  const distances = angles.map((angle, i) => {
    const [a, b] = [pointAt(angles[i - 1] ?? 0), pointAt(angle)];
    length += Math.hypot(b.x - a.x, b.y - a.y);
    return length;
  });
  // Equal angles are not equal distances, but a message must move evenly.
  const angleAt = through(distances.map((_, i) => Math.PI * placeAmong(distances, (length * i) / pieces)));
  const distanceAt = through(distances);
  const at = (share: number): Point => pointAt(angleAt(Math.min(Math.max(share, 0), 1)));
  const pair = ({ x, y }: Point): string => `${x.toFixed(2)} ${y.toFixed(2)}`;
  const arcTo = (share: number): string =>
    `A${pair({ x: Math.abs(radius), y: height })} 0 0 ${Number(radius > 0)} ${pair(at(share))}`;
  return {
    length,
    at,
    shareAt: (x) => distanceAt(Math.acos(1 - (x - start) / radius) / Math.PI || 0) / length,
    // With a single arc from foot to foot, rounding would visibly change the height.
    path: (from, to) => (to <= from ? '' : `M${pair(at(from))}${arcTo((from + to) / 2)}${arcTo(to)}`),
  };
}

/** Where a value lies among rising numbers, from 0 for the first to 1 for the last. */
function placeAmong(rising: readonly number[], value: number): number {
  const i = rising.findLastIndex((each) => each <= value);
  const [low = 0, high = low] = [rising[i], rising[i + 1]];
  return (i + (value - low) / (high - low || 1)) / (rising.length - 1);
}

export const translateTo = ({ x, y }: Point): string => `translate(${x.toFixed(1)} ${y.toFixed(1)})`;

/** Interpolates evenly spaced values from 0 to 1. D3's `piecewise` would bring its colour parser into the first download. */
const through =
  (values: readonly number[]) =>
  (share: number): number => {
    const place = share * (values.length - 1);
    const i = Math.max(0, Math.min(values.length - 2, Math.floor(place)));
    return interpolateNumber(values[i] ?? 0, values[i + 1] ?? 0)(place - i);
  };
