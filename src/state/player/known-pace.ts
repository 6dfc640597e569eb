import type { Instant } from '../../engine/kernel/ids';
import type { Place } from '../../engine/runs/place-at';
import { instantOf } from '../../engine/runs/timeline';
import { type Reading, secondAt } from '../../engine/story/reading';

/** Wall time for each step after the end of the story. */
const idleMs = 500;

/** The pace to the next step, in virtual microseconds a millisecond. The clock obeys the sentence. */
export function paceOf(reading: Reading, places: readonly Place[], next: Instant): number {
  const playhead = places[0]?.playhead ?? next;
  const seconds = secondAt(reading, next) - secondAt(reading, playhead);
  if (seconds > 0) return (next - playhead) / (seconds * 1000);
  const before = Math.max(...places.map(({ trace, step }) => instantOf(trace, step)));
  return (next - before) / idleMs;
}
