import { type AgendaItem, hasEntry, type InFlight, unordered } from '../../engine/kernel/agenda';
import type { ProcessId } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import { processOf, type World } from '../../engine/kernel/world';

/** Everything that will still happen by itself. A paused process handles nothing until an act resumes it. */
export const upcoming = <P extends ProtocolTypes>(world: World<P>): readonly AgendaItem<P>[] =>
  unordered(world.agenda).filter((item) => willHappen(world, item));

/** Whether any of those passes the test. It does not list them, because a slow network can hold many thousands. */
export const hasUpcoming = <P extends ProtocolTypes>(
  world: World<P>,
  test: (item: AgendaItem<P>) => boolean,
): boolean => hasEntry(world.agenda, (item) => willHappen(world, item) && test(item));

const willHappen = <P extends ProtocolTypes>(world: World<P>, item: AgendaItem<P>): boolean =>
  processOf(world, item.type === 'arrive' ? item.to : item.process)?.status !== 'paused';

/** Who has sent a process a message that has not arrived yet, the oldest message first. */
export const sendersTo = <P extends ProtocolTypes>(
  world: World<P>,
  to: ProcessId,
  isMeant: (message: P['message']) => boolean,
): readonly ProcessId[] =>
  unordered(world.agenda)
    .filter(
      (item): item is InFlight<P> =>
        item.type === 'arrive' && item.to === to && item.parcel.type === 'message' && isMeant(item.parcel.message),
    )
    .sort((a, b) => a.sentAt - b.sentAt)
    .map(({ from }) => from);
