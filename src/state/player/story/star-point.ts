import type { CrashPoint } from '../../../engine/contract/crash-point';
import { isByHand } from '../../../engine/kernel/by-hand';
import { at } from '../../../engine/kernel/vector';
import { isRunning, processOf } from '../../../engine/kernel/world';
import { type CrashStart, type Origin, startAt, startingSteps } from '../../../engine/runs/crash-points/start';
import { strike } from '../../../engine/runs/crash-points/strike';
import { currentTrace, runUpTo, worldAtPlayhead } from '../../../engine/runs/selectors';
import { cached, finish, type Work } from '../../../engine/runs/work';
import type { PlayerState, ReachedPoint } from '../contract';
import { isUntouchedTab, keptStart, originOf } from './point-origin';
import { livesOn } from './story-end';

/** The point that Kill plays now. Null if it strikes at once. */
export function starPoint(state: PlayerState): ReachedPoint | null {
  const table = state.entry.crashPoints;
  if (typeof table !== 'object' || !livesOn(state)) return null;
  const point = table.points.find(({ isStar }) => isStar);
  const isOpening = isUntouchedTab(state);
  if (point === undefined || !(isOpening || isSettled(state))) return null;
  const origin = originOf(state, table);
  const owner = at(origin.trace.steps, origin.step) ?? origin.trace.setup;
  const reached = finish(cached(owner, `star ${isOpening}`, reach(origin, point, isOpening)));
  // After a point, Kill replays the same request as the panel.
  const kept = reached?.start.isReplay ? keptStart(state) : null;
  const star = (kept && finish(cached(kept, 'star', reachFrom({ ...kept, isReplay: true }, point)))) ?? reached;
  if (star === null || isOpening) return star;
  // A replay begins in the past, but the button must not name a process whose card is dead.
  return isRunning(processOf(worldAtPlayhead(state.life ?? state), star.struck.victim)) ? star : null;
}

function isSettled(state: PlayerState): boolean {
  const present = state.life ?? state;
  const past = runUpTo(currentTrace(present), present.step);
  return !isByHand(past.head.world) && state.entry.dialect.isSettled(past);
}

/** Kill replays an earlier request only in an opening, or after a protocol's one decision, where no kill could show anything. */
function* reach(origin: Origin, point: CrashPoint, isOpening: boolean): Work<ReachedPoint | null> {
  const mayReplay = isOpening || origin.table.isDecided?.((yield* startAt(origin)).trace);
  for (const step of mayReplay ? startingSteps(origin) : [origin.step]) {
    const reached = yield* reachFrom(yield* startAt(origin, step), point);
    if (reached !== null) return reached;
  }
  return null;
}

function* reachFrom(start: CrashStart, point: CrashPoint): Work<ReachedPoint | null> {
  const struck = yield* strike(start, point);
  return struck && { start, struck };
}
