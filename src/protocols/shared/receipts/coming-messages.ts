import { unordered } from '../../../engine/kernel/agenda';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { isRunning, processOf, type World } from '../../../engine/kernel/world';

/** The messages that a process can still receive: in flight, behind a cut, or at a paused process. With `to`, only those for that one. */
export function comingMessages<P extends ProtocolTypes>(world: World<P>, to?: ProcessId): readonly P['message'][] {
  const held = world.links.flat().flatMap((link) => link.held);
  const unread = world.processes.flatMap((each) => (isRunning(each) ? each.waiting : []));
  return [...unordered(world.agenda), ...held, ...unread].flatMap((item) => {
    if (item.type !== 'arrive' || item.parcel.type !== 'message' || item.to !== (to ?? item.to)) return [];
    const { connection, message } = item.parcel;
    const receiver = processOf(world, item.to);
    return connection === null || (isRunning(receiver) && receiver.sockets.has(connection)) ? [message] : [];
  });
}
