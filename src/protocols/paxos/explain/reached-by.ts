import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Process, World } from '../../../engine/kernel/world';

/** The processes that can exchange messages with this one, itself included. */
export function reachedBy<P extends ProtocolTypes>(
  { processes, links }: World<P>,
  id: ProcessId,
): readonly Process<P>[] {
  const own = processes.findIndex((each) => each.id === id);
  const isOpen = (i: number): boolean =>
    i === own || (links[own]?.[i]?.cut === false && links[i]?.[own]?.cut === false);
  return processes.filter(({ status }, i) => status === 'up' && isOpen(i));
}
