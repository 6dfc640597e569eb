import type { Bar } from './lanes';
import type { PlacedMark } from './marks';

/** Where the word “locked” has room in each locked bar: not where time is squeezed, not under a mark, and not after `until`. */
export function placeLocks(
  bars: readonly Bar[],
  breaks: readonly number[],
  marks: readonly Pick<PlacedMark, 'lane' | 'x' | 'width'>[],
  room: number,
  height: number,
  until: number,
): readonly Pick<Bar, 'lane' | 'from'>[] {
  return bars.flatMap(({ isLocked, lane, from, to }) => {
    if (!isLocked) return [];
    const start = firstRoom({ lane, from, to: Math.min(to, until) }, breaks, marks, room, height);
    return start === undefined ? [] : [{ lane, from: start }];
  });
}

/** The first position in a bar at which a text touches no mark and no sign of squeezed time. */
export function firstRoom(
  { lane, from, to }: Pick<Bar, 'lane' | 'from' | 'to'>,
  breaks: readonly number[],
  marks: readonly Pick<PlacedMark, 'lane' | 'x' | 'width'>[],
  room: number,
  height: number,
): number | undefined {
  if (from + room >= to) return undefined;
  const taken = [
    ...breaks.map((x) => [x - height / 2, x + height * 0.6] as const),
    ...marks.filter((mark) => mark.lane === lane).map(({ x, width }) => [x - width / 2, x + width / 2] as const),
  ];
  const isFree = (start: number): boolean =>
    start >= from && start + room < to && taken.every(([left, right]) => right <= start || left >= start + room);
  return [from, ...taken.map(([, right]) => right)].sort((a, b) => a - b).find(isFree);
}
