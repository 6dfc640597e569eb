import { instant, type ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { advanceTo } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { slice } from '../../../engine/kernel/vector';
import type { World } from '../../../engine/kernel/world';
import { tryAct } from './chaos';

const betweenAttemptsMs = 50;

/** A client sends a write to the leader again and again. Returns the run up to the first success, or null if none comes in time. */
export function untilWritten<P extends ProtocolTypes & { result: { readonly error: string | null } }>(
  trace: Trace<P>,
  request: P['request'],
  leaderOf: (world: World<P>) => ProcessId | null,
  limitMs: number,
): Trace<P> | null {
  const earlier = trace.head.world.requests.length;
  let later = trace;
  for (let ms = betweenAttemptsMs; ms <= limitMs; ms += betweenAttemptsMs) {
    const process = leaderOf(later.head.world);
    const asked = tryAct(later, process === null ? null : { type: 'request', process, request });
    later = advanceTo(asked, instant(trace.head.world.now + ms * 1000));
    for (const { outcome } of slice(later.head.world.requests, earlier))
      if (outcome?.type === 'answered' && outcome.result.error === null) return later;
  }
  return null;
}
