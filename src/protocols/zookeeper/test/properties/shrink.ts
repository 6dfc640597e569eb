import type { ProtocolEntry } from '../../../../engine/contract/entry';
import type { Protocol, ProtocolTypes } from '../../../../engine/kernel/protocol';
import { rewind } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { at as elementAt, toArray } from '../../../../engine/kernel/vector';
import { commandFor } from '../../../../engine/scenario/command-for';
import { zookeeperEntry } from '../../entries';
import { carryOut, type Plan, type ZooKeeperTrace } from './chaos';

/** The acts of a run with their instants. */
export const planOf = <P extends ProtocolTypes>({ interventions }: Trace<P>): Plan<P> =>
  toArray(interventions).map(({ at, act }) => ({ at, act }));

/** Removes acts from a failing run as long as it still fails: first many at once, then one by one. */
export function shrink<P extends ProtocolTypes>(
  protocol: Protocol<P>,
  trace: Trace<P>,
  isFaulty: (trace: Trace<P>) => boolean,
): Trace<P> {
  // A run that stopped between two steps of the same instant can go differently if it runs by the clock.
  const again = carryOut(protocol, trace.setup, planOf(trace));
  if (!isFaulty(again)) return trace;
  let smallest = again;
  for (let size = Math.ceil(planOf(again).length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let from = 0; from < planOf(smallest).length;) {
      const plan = planOf(smallest);
      const fewer = carryOut(protocol, trace.setup, [...plan.slice(0, from), ...plan.slice(from + size)]);
      const isSmaller = planOf(fewer).length < plan.length && isFaulty(fewer);
      if (isSmaller) smallest = fewer;
      else from += size;
    }
  }
  return smallest;
}

/** A run as a scenario that a developer can replay. */
export const scenarioOf = (trace: ZooKeeperTrace): string => scenarioIn(zookeeperEntry, trace);

export function scenarioIn<P extends ProtocolTypes>(entry: ProtocolEntry<P>, trace: Trace<P>): string {
  const front = Object.entries(entry.dialect.writeSetup(trace.setup)).map(
    ([key, value]) => `${key}: ${JSON.stringify(value)}`,
  );
  const lines: string[] = [];
  let clock = 0;
  for (const { at, act, step } of toArray(trace.interventions)) {
    if (at > clock) lines.push(`run ${at - clock}us`);
    clock = elementAt(trace.steps, step)?.at ?? at;
    lines.push(commandFor(act, 'message' in act ? rewind(trace, step - 1) : trace, entry));
  }
  return ['---', `protocol: ${entry.protocol.id}`, ...front, '---', ...lines, ''].join('\n');
}
