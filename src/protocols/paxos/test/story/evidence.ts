import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts, ProtocolTypes } from '../../../../engine/kernel/protocol';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning } from '../../../../engine/kernel/world';
import { isQuorum } from '../../model/quorums';
import type { PaxosConfig } from '../../model/state';

// How the checks of a story find what a sentence names.

export type Value = Facts[string] | undefined;
type Variant = ProtocolTypes & { readonly state: { readonly context: unknown } };

export const idOf = <P extends ProtocolTypes>({ setup }: Trace<P>, name: Value): ProcessId | undefined =>
  setup.processes.find((each) => each.name === name)?.id;

export const processNamed = <P extends ProtocolTypes>(past: Trace<P>, name: Value) =>
  past.head.world.processes.find(({ id }) => id === idOf(past, name));

/** What a running process knows. */
export function knownBy<P extends Variant>(past: Trace<P>, name: Value): P['state']['context'] | null {
  const process = processNamed(past, name);
  return isRunning(process) ? process.state.context : null;
}

export const reached = <P extends ProtocolTypes>(past: Trace<P>, milestone: string, name?: Value) =>
  toArray(past.milestones).filter(
    (each) => each.milestone === milestone && (name === undefined || each.process === idOf(past, name)),
  );

/** Whether a process lacks the acceptors for one phase of a new ballot. */
export function isOutOfReach<P extends ProtocolTypes & { readonly config: Pick<PaxosConfig, 'quorums' | 'acceptors'> }>(
  past: Trace<P>,
  { name }: Facts,
): boolean {
  const { processes, links } = past.head.world;
  const { quorums, acceptors } = past.setup.config;
  const own = processes.findIndex(({ id }) => id === idOf(past, name));
  const near = processes.flatMap(({ id, status }, i) =>
    acceptors.includes(id) && status === 'up' && !links[own]?.[i]?.cut && !links[i]?.[own]?.cut ? id : [],
  );
  return !isQuorum(quorums, acceptors, 'promise', near) || !isQuorum(quorums, acceptors, 'accept', near);
}
