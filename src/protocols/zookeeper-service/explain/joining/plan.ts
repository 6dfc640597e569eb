import type { JoinPlan, JoinRefusal } from '../../../../engine/contract/joining';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isRecord } from '../../../shared/fields';
import { leaderKnownTo, placeOf } from '../../../zookeeper/explain/ensemble';
import { isCut, overviewOf, reachesQuorum } from '../../../zookeeper/explain/story/overview';
import type { ZooKeeper } from '../../../zookeeper/model/state';
import { clientOf, serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { mostClients } from '../dialect/setup-reader';
import { say } from '../story/say';

type Fields = JoinPlan['fields'];
export type EitherWorld = World<ZooKeeper> | World<Service>;

export const isService = (world: EitherWorld): world is World<Service> => 'clients' in world.setup.config;
export const serversOf = (world: EitherWorld): World<ZooKeeper> => (isService(world) ? serversIn(world) : world);

/** The front matter with one more client. It comes last, so that all ids stay. */
export function plan(fields: Fields, world: EitherWorld, wanted: ProcessId | null): JoinPlan | JoinRefusal {
  const { code, config } = world.setup;
  if (code !== undefined) return { ok: false, reason: say('join.code'), offersCluster: true };
  if (config.variant === 'paper') return { ok: false, reason: say('join.paper'), offersCluster: true };
  const clients = isService(world) ? world.setup.config.clients : [];
  const servers = bestFirst(world, wanted);
  // The user has gone back to a moment before this client joined.
  const waiting = world.setup.processes.find(
    ({ waitsBeside }, i) => waitsBeside === servers[0] && world.processes[i]?.incarnation === 0,
  );
  if (waiting !== undefined) return { ok: true, fields, name: waiting.name };
  if (clients.length >= mostClients)
    return { ok: false, reason: say('join.most', { most: mostClients }), offersCluster: false };
  const names = clients.map((each) => each.name);
  const name = freeName(names);
  const earlier = isRecord(fields.clients) ? fields.clients : Object.fromEntries(names.map((each) => [each, '']));
  const options = { servers: servers.map((id) => nameIn(world, id)), shuffle: 'off', start: 'later' };
  return { ok: true, name, fields: { ...asEnsemble(fields, world), clients: { ...earlier, [name]: options } } };
}

function freeName(taken: readonly string[]): string {
  const isTaken = (name: string): boolean => taken.some((each) => each.toUpperCase() === name);
  let number = taken.length + 1;
  while (isTaken(`C${number}`)) number++;
  return `C${number}`;
}

/** A single server has elected itself. With clients it would run standalone, without an epoch. */
function asEnsemble(fields: Fields, world: EitherWorld): Fields {
  if (isService(world) || world.processes.length > 1) return fields;
  return { ...fields, config: { ...(isRecord(fields.config) ? fields.config : {}), standaloneEnabled: 'off' } };
}

/**
 * The order in which the client tries the servers. A call fails with the first attempt, so that must be a server that can open a
 * session. Followers come before the leader, which users like to kill, and clients spread over them.
 */
function bestFirst(whole: EitherWorld, wanted: ProcessId | null): readonly ProcessId[] {
  const world = serversOf(whole);
  const { leader } = overviewOf(world);
  const up = world.processes.filter(({ status }) => status === 'up').map(({ id }) => id);
  const used = isService(whole) ? whole.processes.flatMap((each) => clientOf(each) ?? []) : [];
  const isWithLeader = (id: ProcessId): boolean =>
    id === leader?.id ||
    (leader !== null && leaderKnownTo(processOf(world, id)) === leader.id && !isCut(world, id, leader.id));
  const flawsOf = (id: ProcessId): readonly number[] =>
    [
      id !== wanted,
      !up.includes(id),
      !reachesQuorum(world, id, up),
      !isWithLeader(id) || placeOf(processOf(world, id))?.phase !== 'broadcast',
      id === leader?.id,
      used.filter(({ server, hosts }) => (server ?? hosts[0]) === id).length,
    ].map(Number);
  return world.processes
    .map(({ id }) => ({ id, flaws: flawsOf(id) }))
    .toSorted((a, b) => a.flaws.map((flaw, i) => flaw - (b.flaws[i] ?? 0)).find((gap) => gap !== 0) ?? 0)
    .map(({ id }) => id);
}
