import type { Instant } from '../../../engine/kernel/ids';
import type { Place } from '../../../engine/runs/place-at';
import { instantOf } from '../../../engine/runs/timeline';
import { type Scale, secondAt } from '../../../engine/story/reading';

/** Wall time for each step after the end of the story. */
const idleMs = 500;

/** Haste shortens the time to read. Only beyond this factor does it also shorten the time to watch. */
const calmHaste = 3;

export interface Clocks {
  readonly reading: Scale;
  /** Null for two runs, whose one clock has time for both. */
  readonly watching: Scale | null;
  readonly haste: number;
}

/** The pace to the next step, in virtual microseconds a millisecond. The slower clock decides. */
export function paceOf({ reading, watching, haste }: Clocks, places: readonly Place[], next: Instant): number {
  const playhead = places[0]?.playhead ?? next;
  const secondsOn = (scale: Scale): number => secondAt(scale, next) - secondAt(scale, playhead);
  const watched = watching === null ? 0 : secondsOn(watching) / Math.max(1, haste / calmHaste);
  const seconds = Math.max(secondsOn(reading) / haste, watched);
  if (seconds > 0) return (next - playhead) / (seconds * 1000);
  const before = Math.max(...places.map(({ trace, step }) => instantOf(trace, step)));
  return (haste * (next - before)) / idleMs;
}
