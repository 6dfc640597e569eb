import type { ProcessId } from '../../../../../engine/kernel/ids';
import { actorOf } from '../../../../../engine/kernel/run';
import { messageOf } from '../../../../../engine/kernel/step-event';
import type { Step } from '../../../../../engine/kernel/trace';
import { at, last } from '../../../../../engine/kernel/vector';
import { isCut, nameIn, type Process, processOf } from '../../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../../ui/panels/sheet';
import { shortened } from '../../../../zookeeper/model/data/txn-text';
import type { ServerContext } from '../../../../zookeeper/model/state';
import {
  type Caller,
  type Clients,
  decisionsOf,
  directCaller,
  type Wire,
} from '../../../../zookeeper/panels/inside/requests/clients';
import type { Stay } from '../../../../zookeeper/panels/inside/requests/processors';
import { underWay } from '../../../../zookeeper/panels/inside/requests/under-way';
import { callText, verbOf } from '../../../explain/call-text';
import { withoutZeros } from '../../../explain/overview';
import { isConnected, type Packet } from '../../../model/client/state';
import { modeOf } from '../../../model/server/four-letter-words';
import { linksOf, servingOf } from '../../../model/server/turn';
import { clientOf, clientsIn } from '../../../model/servers-only';
import type { Service } from '../../../model/state';
import { lastServerOf } from '../client-link';

type Moment = SheetMoment<Service>;

/** The queues of the clients, and of their connections on the servers. */
export function serviceClients(moment: Moment): Clients {
  const step = at(moment.trace.steps, moment.step);
  const asker = askerAt(moment, step);
  const request = last(moment.world.requests);
  const direct = request && directCaller(request, shortened(request.request.words.join(' ')), moment.step);
  return {
    caller: asker?.kind === 'client' ? callerOf(moment, asker, step) : (direct ?? null),
    singleMode: (server) => {
      const mode = modeOf(server);
      return servingOf(server).mode !== 'none' && (mode === 'standalone' || mode === 'read-only') ? mode : null;
    },
    callsAt: (server) => {
      // `auth` passes no processor.
      const decided = (...rules: readonly string[]) =>
        decisionsOf(moment, server.self, rules).filter(({ call }) => call !== 'auth');
      const answered = step?.effects.some(isRefusedAsReadOnly) ? [] : decided('call-answered');
      return {
        waiting: waitingAt(moment, server, asker?.id),
        hasTaken:
          bringsCall(step) &&
          decided('call-answered', 'call-forwarded', 'reads-wait-for-writes', 'proposal').length > 0,
        answered: answered.map(({ call, path }) => withoutZeros(`${verbOf(String(call))} ${path ?? ''}`.trim())),
      };
    },
  };
}

const carried: Readonly<Record<string, Wire['type']>> = {
  CALL: 'call',
  CONNECT: 'call',
  REPLY: 'reply',
  SESSION: 'reply',
};

const deliveredBy = (step: Step<Service> | undefined): Wire['type'] | undefined =>
  step?.occurrence.type === 'event' ? carried[messageOf(step)?.type ?? ''] : undefined;

const bringsCall = (step: Step<Service> | undefined): boolean =>
  deliveredBy(step) === 'call' ||
  (step?.occurrence.type === 'act' && step.occurrence.act.type === 'request') ||
  (step?.occurrence.type === 'event' && step.occurrence.event.kind === 'request');

const isRefusedAsReadOnly = (effect: Step<Service>['effects'][number]): boolean =>
  effect.type === 'reply'
    ? effect.result.error === 'NOTREADONLY'
    : effect.type === 'send' && effect.message.type === 'REPLY' && effect.message.answer.error === 'NOTREADONLY';

/** The chosen client, or one of the chosen server. Among several, one with an open call, and then the target of the last request. */
function askerAt({ world, chosen }: Moment, step: Step<Service> | undefined): Process<Service> | undefined {
  const request = last(world.requests);
  const isBusy = (process: Process<Service>): boolean => {
    const client = clientOf(process);
    if (client === null)
      return request?.target === process.id && (request.outcome?.step ?? step?.index) === step?.index;
    const isAnswered = step !== undefined && actorOf(step) === process.id && deliveredBy(step) === 'reply';
    const isJoining = client.connection !== null && client.session === null;
    return isAnswered || isJoining || client.pending.length + client.outgoing.length > 0;
  };
  const all = [request && processOf(world, request.target), ...clientsIn(world)].flatMap((process) => process ?? []);
  const near = all.filter(
    (process) => chosen !== null && (process.id === chosen || clientOf(process)?.server === chosen),
  );
  return near.find(isBusy) ?? near[0] ?? all.find(isBusy) ?? all[0];
}

function callerOf({ world }: Moment, process: Process<Service>, step: Step<Service> | undefined): Caller {
  const { id, status } = process;
  const client = clientOf(process);
  const name = nameIn(world, id);
  if (client === null)
    return { type: 'process', name, status: 'down', server: null, wires: [], outgoing: [], pending: [] };
  const server = lastServerOf(client);
  const event = step?.occurrence.type === 'event' ? step.occurrence.event : null;
  const travelling = underWay(world).filter(({ connection }) => connection === client.connection);
  const wire = (type: Wire['type'], from: ProcessId, to: ProcessId): Wire => ({
    type,
    isCut: isCut(world, from, to),
    hasDelivered: event?.kind === 'message' && event.connection === client.connection && deliveredBy(step) === type,
    messages: travelling
      .filter(({ message }) => carried[message.type] === type)
      .map(({ message }) => ({ key: `call ${client.connection} ${'xid' in message ? message.xid : 0}`, text: '' })),
  });
  const packetOf = ({ xid, call }: Packet) => ({ xid, text: withoutZeros(callText(call)) });
  return {
    type: 'process',
    name,
    status: status === 'paused' ? status : isConnected(client) ? 'connected' : 'unconnected',
    server,
    wires: server === null || client.connection === null ? [] : [wire('call', id, server), wire('reply', server, id)],
    outgoing: client.outgoing.map(packetOf),
    pending: client.pending.map(packetOf),
  };
}

/** The oldest call comes first. Those of other clients than the asker have their names. */
function waitingAt({ world }: Moment, server: ServerContext, asker: ProcessId | undefined): readonly Stay[] {
  return linksOf(server)
    .flatMap((link) => link.queue.map((queued) => ({ ...queued, link })))
    .filter(({ call }) => call.type !== 'ping')
    .sort((a, b) => a.at - b.at)
    .map(({ xid, call, isForwarded, link: { key, stream, queue } }) => ({
      key: `call ${key} ${xid}`,
      zxid: null,
      text: `${stream && stream.client !== asker ? `${nameIn(world, stream.client)}: ` : ''}${withoutZeros(callText(call))}`,
      reason: isForwarded ? 'leader' : queue[0]?.call.type === 'sync' ? 'behindSync' : 'behindWrite',
    }));
}
