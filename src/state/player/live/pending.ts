import type { ProtocolEntry } from '../../../engine/contract/entry';
import { unordered } from '../../../engine/kernel/agenda';
import { type Instant, instant } from '../../../engine/kernel/ids';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { instantOf } from '../../../engine/runs/timeline';

/**
 * The next instant of something that has been on its way ever since `since`: a timer that nothing has restarted, a slow message or
 * disk, or a deadline of the protocol. A loop of heartbeats would never get there. Null if there is nothing.
 */
export function nextPending(trace: AnyTrace, since: Instant, { dialect }: ProtocolEntry): Instant | null {
  const { world } = trace.head;
  const timers = world.processes
    .flatMap((process) => (process.status === 'up' ? Object.entries(process.timers) : []))
    .filter(([name, { startedAt }]) => startedAt <= since && name !== dialect.cleanup?.timer)
    .map(([, { due }]) => due);
  const arrivals = unordered(world.agenda)
    .filter(({ type, cause }) => type !== 'timer' && (cause === null || instantOf(trace, cause) <= since))
    .map(({ at }) => at);
  const pending = [...timers, ...arrivals, ...(dialect.cleanup?.deadlines(world) ?? [])];
  return pending.length === 0 ? null : instant(Math.min(...pending));
}
