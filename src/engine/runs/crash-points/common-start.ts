import type { CrashRole } from '../../contract/crash-point';
import { isRunning } from '../../kernel/world';
import type { Work } from '../work';
import { listPoints } from './list';
import { type CrashStart, type Origin, startAt, startingSteps } from './start';
import { strike } from './strike';

/** The newest start from which all points can be reached, or else the most. A follower's death matters most if another process is down, so then one point is enough. */
export function* commonStart(origin: Origin, role: CrashRole): Work<CrashStart> {
  let best = { start: yield* startAt(origin), reached: 0 };
  for (const step of startingSteps(origin)) {
    const start = yield* startAt(origin, step);
    const { world } = start.trace.head;
    const points = listPoints(origin.table, world, role);
    const enough = role === 'follower' && !world.processes.every(isRunning) ? 1 : points.length;
    let reached = 0;
    for (const point of points) if ((yield* strike(start, point)) !== null) reached++;
    if (reached >= enough) return start;
    if (reached > best.reached) best = { start, reached };
  }
  return best.start;
}
