import type { Instant } from '../../../engine/kernel/ids';
import type { TimeLayout } from '../../../ui/views/time/time-layout';
import type { TimeScale } from '../../../ui/views/time/time-scale';

/** A part of a run: from one instant to another. */
export type Span = readonly [from: number, to: number];

/** Every millisecond has the same width. What lies outside the span keeps its place outside, so that arrows keep their slope. */
export function evenScale(
  [from, to]: Span,
  end: Instant,
  { left, right }: Pick<TimeLayout, 'left' | 'right'>,
): TimeScale {
  const width = (right - left) / (to - from);
  const ends = [0, Math.max(end, to)] as const;
  return {
    reading: { seconds: ends, instants: ends as readonly number[] as readonly Instant[], squeezed: [] },
    seconds: ends,
    positions: ends.map((when) => left + (when - from) * width),
    readable: [from as Instant, to as Instant],
  };
}

/** The playhead enters a new span here. So most of it shows what comes next, and a little what has just happened. */
const entry = 0.2;

/** The same span while it contains the playhead. Otherwise the one of this length around the playhead. */
export function spanAround(now: number, length: number, before: Span): Span {
  const [from, to] = before;
  if (to - from === length && now >= from && now <= to) return before;
  const start = Math.max(0, now - entry * length);
  return [start, start + length];
}
