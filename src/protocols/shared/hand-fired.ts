import type { Past } from '../../engine/contract/story';
import { isByHand } from '../../engine/kernel/by-hand';
import type { ProcessId } from '../../engine/kernel/ids';
import { runningTimer } from '../../engine/kernel/intervene';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { worldAt } from '../../engine/kernel/run';
import { toArray } from '../../engine/kernel/vector';
import { isRunning, processOf, type World } from '../../engine/kernel/world';

export interface Firing<P extends ProtocolTypes> {
  /** The world just before it. */
  readonly world: World<P>;
  /** Whether a timer of this other process was due earlier. Then the clock of that process has fallen behind. */
  overtakes(id: ProcessId): boolean;
}

/** The timers that the user has fired by hand, from a step on. Some protocols are safe only while clocks and messages keep their pace. */
export function handFired<P extends ProtocolTypes>(past: Past<P>, from = 0): readonly Firing<P>[] {
  const acts = toArray(past.interventions);
  if (!acts.some(({ act }) => act.type === 'byHand')) return [];
  return acts.flatMap(({ act, step }) => {
    if (act.type !== 'timer' || step < from) return [];
    const world = worldAt(past, step - 1);
    const due = runningTimer(processOf(world, act.process), act.timer)?.due ?? 0;
    const overtakes = (id: ProcessId): boolean => {
      const other = processOf(world, id);
      return id !== act.process && isRunning(other) && Object.values(other.timers).some((timer) => timer.due < due);
    };
    return isByHand(world) ? [{ world, overtakes }] : [];
  });
}
