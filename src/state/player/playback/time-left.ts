import { isByHand } from '../../../engine/kernel/by-hand';
import type { ProcessId } from '../../../engine/kernel/ids';
import { isRunning, processOf } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldOf } from '../../../engine/runs/selectors';
import { stepBefore } from '../../../engine/runs/timeline';
import type { PlayerState } from '../contract';
import { currentRush, stagePosition, stageWorld } from '../position';

/** The microseconds that a timer has left in this frame. Zero if it does not run. In a rush, it glides over its restarts. */
export function timeLeft(state: PlayerState, id: ProcessId, timer: string): number {
  const leftIn = (world: AnyWorld, now: number): number => {
    const process = processOf(world, id);
    const due = isRunning(process) ? process.timers[timer]?.due : undefined;
    return due === undefined ? 0 : Math.max(0, due - (isByHand(world) ? world.now : now));
  };
  const rush = currentRush(state);
  if (rush === null) return leftIn(stageWorld(state), stagePosition(state).playhead);
  const trace = currentTrace(stagePosition(state));
  const first = leftIn(stageWorld(state), rush.from);
  const last = leftIn(worldOf(trace, stepBefore(trace, rush.to)), rush.to);
  return first + ((last - first) * (stagePosition(state).playhead - rush.from)) / (rush.to - rush.from);
}
