import type { ConnectionId, ProcessId } from '../../../../../engine/kernel/ids';
import { inFlight } from '../../../../../engine/kernel/intervene';
import type { ProtocolTypes } from '../../../../../engine/kernel/protocol';
import { isRunning, type World } from '../../../../../engine/kernel/world';

export interface UnderWay<P extends ProtocolTypes> {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly connection: ConnectionId | null;
  readonly message: P['message'];
}

/** The messages that travel, or wait at a cut or for a paused process. The oldest comes first. */
export function underWay<P extends ProtocolTypes>(world: World<P>): readonly UnderWay<P>[] {
  const unread = world.processes.flatMap((process) => (isRunning(process) ? process.waiting : []));
  return [...unread, ...inFlight(world)]
    .filter((item) => item.type === 'arrive')
    .sort((a, b) => a.sentAt - b.sentAt || a.id - b.id)
    .flatMap(({ from, to, parcel }) => (parcel.type === 'message' ? [{ ...parcel, from, to }] : []));
}
