import { deepStrictEqual as equal, ok } from 'node:assert';
import { at, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import type { SheetMoment } from '../../../../ui/panels/sheet';
import { contextOf, leaderKnownTo } from '../../../zookeeper/explain/ensemble';
import type { ServerContext, ZooKeeper } from '../../../zookeeper/model/state';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { directClients } from '../../../zookeeper/panels/inside/requests/clients';
import { type Requests, requestsAt } from '../../../zookeeper/panels/inside/requests/requests';
import { modeOf } from '../../model/server/four-letter-words';
import { linksOf, servingOf } from '../../model/server/turn';
import { clientOf, serverOf } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { ensembleMoment } from '../../panels/inside/on-servers';
import { serviceClients } from '../../panels/inside/requests/service-clients';

export function checkEnsemble(moment: SheetMoment<ZooKeeper>): void {
  if ('clients' in moment.world.setup.config) return;
  check(requestsAt(moment, directClients(moment)), moment, ({ role, pending }) =>
    role?.type === 'leader' ? 0 : pending.length,
  );
}

export function checkService(moment: SheetMoment<Service>): void {
  const { world } = moment;
  const ensemble = ensembleMoment(moment);
  const sheet = requestsAt(ensemble, serviceClients(moment));
  check(sheet, ensemble, (server) => {
    const calls = linksOf(server).flatMap(({ queue }) => queue.filter(({ call }) => call.type !== 'ping'));
    return calls.filter(({ isForwarded }) => !isForwarded || server.role?.type !== 'leader').length;
  });
  for (const { id, processors } of [...(sheet.main?.processors ? [sheet.main] : []), ...sheet.learners]) {
    const server = serverOf(processOf(world, id));
    equal(processors?.mode ?? null, server && servingOf(server).mode !== 'none' ? modeOf(server) : null);
  }
  const { caller } = sheet;
  if (caller?.type !== 'process') return;
  const client = clientOf(world.processes.find(({ id }) => nameIn(world, id) === caller.name));
  for (const queue of ['outgoing', 'pending'] as const)
    equal(
      caller[queue].map(({ xid }) => xid),
      client?.[queue].map(({ xid }) => xid) ?? [],
    );
  if (caller.status === 'connected') equal(caller.server, client?.server);
}

function check(sheet: Requests, moment: SheetMoment<ZooKeeper>, callsAt: (server: ServerContext) => number): void {
  const { world, chosen, trace, step } = moment;
  const { main, learners, acks, heading } = sheet;
  ok(chosen === null || chosen === main?.id || chosen === learners[0]?.id, 'the chosen server is shown');
  for (const { id, processors } of [...(main ? [main] : []), ...learners]) {
    if (processors === null) continue;
    const process = processOf(world, id);
    const server = contextOf(process);
    ok(process && server, 'only a running server has processors');
    const { mode, stages } = processors;
    if (mode === 'read-only') continue;
    equal(leaderKnownTo(process), main?.id);
    const open = mode === 'leader' && server.role?.type === 'leader' ? server.role.outstanding : [];
    const unwritten = toArray(server.stable.history, server.durable.history.length);
    for (const { processor, stays } of stages) {
      const txns = processor === 'Sync' ? unwritten : processor === 'Commit' ? open.map(({ txn }) => txn) : [];
      const calls = processor === (mode === 'standalone' ? 'Sync' : 'Commit') ? callsAt(server) : 0;
      equal(
        stays.map(({ zxid }) => zxid),
        [...txns.map(({ zxid }) => shortZxid(zxid)), ...Array(calls).fill(null)],
      );
    }
    if (stages.some(({ processor, hasWorked }) => processor === 'SendAck' && hasWorked))
      ok(
        at(trace.steps, step)?.effects.some((effect) => effect.type === 'send' && effect.message.type === 'ACK'),
        'SendAck sends an ACK',
      );
    if (mode !== 'leader' || acks === null) continue;
    const counted = open[0]?.acks.filter((sid) => server.config.voters.includes(sid)) ?? [];
    if (!acks.isCommitted)
      equal(
        acks.from,
        counted.map((sid) => nameIn(world, sid)),
      );
    if (acks.need !== null) equal(acks.from.length >= acks.need, acks.isCommitted, 'enough ACKs commit');
    if (heading === 'majority' && acks.isCommitted)
      ok(2 * acks.from.length > server.config.voters.length, 'a majority has logged what is committed');
  }
}
