import type { AgendaItem } from '../../../../engine/kernel/agenda';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Trace } from '../../../../engine/kernel/trace';
import { positionOf, processOf, type Running, type World } from '../../../../engine/kernel/world';
import { hasUpcoming } from '../../../shared/upcoming';
import { isQuorum, isVoter } from '../../model/quorum-verifier';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { contextOf, placeOf, type Server } from '../ensemble';

/** A server that waits this many milliseconds between its attempts will not find a leader soon. */
const vainWait = 12_800;

/**
 * Whether the ensemble is quiet: only heartbeats are in flight, and no server is about to notice a fault. Then every
 * server that is up leads or follows in broadcast, or cannot find a leader.
 */
export function isSettled({ head: { world } }: Trace<ZooKeeper>): boolean {
  if (isAnythingUnderWay(world)) return false;
  const up = world.processes.filter((server): server is Running<ZooKeeper> => server.status === 'up');
  return up.every((server) => isAtRest(world, server));
}

function isAtRest(world: World<ZooKeeper>, server: Running<ZooKeeper>): boolean {
  const { context } = server.state;
  const isWriting = server.disk.writing !== null;
  if (isWriting || server.pending.length > 0) return false;
  const { state, phase } = placeOf(server);
  switch (state) {
    case 'LEADING':
      return phase === 'broadcast' && leadsAtRest(world, context);
    case 'FOLLOWING':
    case 'OBSERVING':
      return phase === 'broadcast' && isLedBy(world, context);
    case 'LOOKING':
      return looksInVain(world, server, context);
  }
}

function leadsAtRest(world: World<ZooKeeper>, { self, role, config }: ServerContext): boolean {
  if (role?.type !== 'leader' || role.outstanding.length > 0) return false;
  const learners = Object.values(role.learners);
  const areServed = learners.every(({ sid, stage }) => stage === 'upToDate' && reaches(world, self, sid));
  // A leader without a quorum still leads until the next tick, when it counts its followers.
  return areServed && isQuorum(config, [self, ...learners.map(({ sid }) => sid)]);
}

function isLedBy(world: World<ZooKeeper>, { self, role }: ServerContext): boolean {
  if (role?.type !== 'learner' || !reaches(world, self, role.leader)) return false;
  const leader = processOf(world, role.leader);
  return placeOf(leader)?.state === 'LEADING' && role.owed.length === 0;
}

function looksInVain(
  world: World<ZooKeeper>,
  { id, state: { value } }: Running<ZooKeeper>,
  { config, election, isObserver }: ServerContext,
): boolean {
  // It has counted enough votes. Soon it will try to follow the winner, even one that it can only hear.
  if ('looking' in value && value.looking === 'finalizing') return false;
  if (election.wait >= vainWait) return true;
  const within = config.voters.filter((sid) => (sid === id && !isObserver) || (sid !== id && reaches(world, id, sid)));
  return !isQuorum(config, within);
}

/** Whether two servers can exchange messages. */
function reaches(world: World<ZooKeeper>, a: ProcessId, b: ProcessId): boolean {
  const [i, j] = [positionOf(world, a), positionOf(world, b)];
  const isCut = world.links[i]?.[j]?.cut !== false || world.links[j]?.[i]?.cut !== false;
  return !isCut && world.processes[i]?.status === 'up' && world.processes[j]?.status === 'up';
}

/** Whether messages are in flight that change something, connections change, or servers are about to boot. */
function isAnythingUnderWay(world: World<ZooKeeper>): boolean {
  return hasUpcoming(world, (item) => {
    switch (item.type) {
      case 'arrive':
        return !isIdle(world, item);
      case 'boot':
      case 'event':
        return true;
      case 'timer':
      case 'synced':
      case 'dialTimeout':
        return false;
      default:
        return false;
    }
  });
}

/**
 * Whether a message only keeps a connection alive, or belongs to the endless exchange of an observer and a server that looks for a leader.
 * Each answers every notification of the other (FastLeaderElection.WorkerReceiver), but no vote changes.
 */
function isIdle(world: World<ZooKeeper>, { from, to, parcel }: Extract<AgendaItem<ZooKeeper>, { type: 'arrive' }>) {
  if (parcel.type !== 'message') return false;
  return (
    parcel.message.type === 'PING' ||
    (parcel.message.type === 'NOTIFICATION' &&
      [from, to].some(
        (id) => learnsWithoutVote(processOf(world, id)) || isUnlisted(world, id, id === from ? to : from),
      ))
  );
}

/** An observer, or a follower that is no member. A server answers every notification of these. */
function learnsWithoutVote(server: Server | undefined): boolean {
  const context = contextOf(server);
  return context?.role?.type === 'learner' && !isVoter(context.config, context.self);
}

/** A server that has a role, but is missing from the own list of its peer. */
const isUnlisted = (world: World<ZooKeeper>, id: ProcessId, peer: ProcessId): boolean =>
  processOf(world, peer)?.disk.voters?.includes(id) === false && Boolean(contextOf(processOf(world, id))?.role);
