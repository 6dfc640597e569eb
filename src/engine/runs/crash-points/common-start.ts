import type { Work } from '../work';
import { listPoints } from './list';
import { type CrashStart, type Origin, startAt, startingSteps } from './start';
import { strike } from './strike';

/** The newest start from which all points can be reached, or else the most. */
export function* commonStart(origin: Origin): Work<CrashStart> {
  let best = { start: yield* startAt(origin), reached: 0 };
  for (const step of startingSteps(origin)) {
    const start = yield* startAt(origin, step);
    const points = listPoints(origin.table, start.trace.head.world);
    let reached = 0;
    for (const point of points) if ((yield* strike(start, point)) !== null) reached++;
    if (reached === points.length) return start;
    if (reached > best.reached) best = { start, reached };
  }
  return best.start;
}
