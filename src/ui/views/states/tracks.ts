import type { Span } from '../../../engine/contract/diagram';
import { sum } from './geometry';

/** A column or a row. It grows while a diagram is measured. */
export interface Track {
  /** The room for arrows between the previous track and this one. */
  gap: number;
  /** The padding of the groups that begin and end here. */
  before: number;
  after: number;
  size: number;
  /** The size that it should get before others grow. */
  wish: number;
}

export type Extent = readonly [start: number, end: number];

const leastGap = 10;

export const tracksFor = (spans: readonly Span[]): readonly Track[] =>
  Array.from({ length: Math.max(...spans.flat()) + 1 }, (_, i) => ({
    gap: i === 0 ? 0 : leastGap,
    before: 0,
    after: 0,
    size: 0,
    wish: 0,
  }));

export const totalOf = (tracks: readonly Track[]): number =>
  sum(tracks.map(({ gap, before, size, after }) => gap + before + size + after));

/** Where a span begins and ends. What is inside of a group leaves its padding free. */
export function extentOf(tracks: readonly Track[], [first, last]: Span, isInner: boolean): Extent {
  const start = totalOf(tracks.slice(0, first)) + (tracks[first]?.gap ?? 0);
  const end = totalOf(tracks.slice(0, last + 1));
  return isInner ? [start + (tracks[first]?.before ?? 0), end - (tracks[last]?.after ?? 0)] : [start, end];
}

export function reserve(track: Track | undefined, part: keyof Track, least: number): void {
  if (track !== undefined) track[part] = Math.max(track[part], least);
}

/** Widens the tracks of a span evenly, until it has this length. */
export function widen(tracks: readonly Track[], span: Span, isInner: boolean, least: number): void {
  const [start, end] = extentOf(tracks, span, isInner);
  const own = tracks.slice(span[0], span[1] + 1);
  for (const track of own) track.size += Math.max(0, least - (end - start)) / own.length;
}

/** The same tracks with a greater total. Most of the new room goes to their wishes. States and labelled gaps share the rest. */
export function stretched(tracks: readonly Track[], total: number): readonly Track[] {
  const lackOf = ({ size, wish }: Track): number => Math.max(0, wish - size);
  const shareOfGap = ({ gap }: Track, i: number): number => (i > 0 && gap > leastGap ? gap : 0);
  const [spare, lack] = [total - totalOf(tracks), sum(tracks.map(lackOf))];
  const granted = lack === 0 ? 0 : Math.min(1, (0.85 * spare) / lack);
  const growth = (spare - granted * lack) / sum(tracks.map((track, i) => track.size + shareOfGap(track, i)));
  return tracks.map((track, i) => ({
    ...track,
    gap: track.gap + growth * shareOfGap(track, i),
    size: track.size * (1 + growth) + granted * lackOf(track),
  }));
}
