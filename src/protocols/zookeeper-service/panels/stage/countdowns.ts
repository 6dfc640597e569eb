import type { ProcessId } from '../../../../kernel/ids';
import type { Trace } from '../../../../kernel/trace';
import { slice } from '../../../../kernel/vector';
import type { Service } from '../../model/state';

/** From one instant to another, a server meant to end a session at `end`. */
export interface Countdown {
  readonly from: number;
  readonly to: number;
  readonly end: number;
}

/** The timeouts of each client's sessions, read from the timers of the servers. */
export function countdownsIn({ steps, milestones }: Trace<Service>): ReadonlyMap<ProcessId, readonly Countdown[]> {
  const clients = new Map<string, ProcessId>();
  for (const { milestone, process, facts } of slice(milestones))
    if (milestone === 'connected') clients.set(`session.${facts.session}`, process);
  const found = new Map<ProcessId, Countdown[]>();
  for (const { at, effects } of slice(steps))
    for (const effect of effects) {
      const client = 'timer' in effect ? clients.get(effect.timer) : undefined;
      if (client === undefined) continue;
      const own = found.get(client) ?? [];
      const last = own.pop();
      if (last !== undefined) own.push({ ...last, to: Math.min(last.to, at) });
      if (effect.type === 'startTimer') own.push({ from: at, to: at + effect.between[0], end: at + effect.between[0] });
      found.set(client, own);
    }
  return found;
}
