import { type Cell, lifeOf, type Place } from '../../../../engine/contract/story';
import { at, last, type Vector } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { laneLabel } from '../../../shared/lane-label';
import { placeCache, plainPlace } from '../../../shared/story';
import { savedPart } from '../../model/data/log-files';
import type { Transaction } from '../../model/messages';
import type { ServerContext, ZooKeeper } from '../../model/state';
import { epochOf, noZxid, shortZxid } from '../../model/zxid';
import { contextOf, isLeaving, leaderKnownTo, logOf, placeOf, type Server } from '../ensemble';
import { isTyped } from '../typed-entry';
import { adoptedCandidate, ballotOf, sharedEpoch } from './ballot';
import { sharedLength } from './committed';
import { hasWrite, isCut, isKnownTo, type Overview, overviewOf } from './overview';
import { say } from './say';

/** At most this many entries of each log. */
const shownCells = 8;

const cached = placeCache<ZooKeeper>();

export function place(server: Server, world: World<ZooKeeper>): Place {
  const overview = overviewOf(world);
  const { log, length } = overview.committed;
  const shared = sharedLength(log, logOf(server), length);
  const outside = [
    shared,
    shared === logOf(server).length ? length : null,
    isStale(overview, server),
    ballotLook(server, world),
    isLost(world, server),
    isBehind(world, server),
  ];
  return cached(server, outside, () => placeNow(server, world));
}

const isStale = ({ leads }: Overview, { id }: Server): boolean => leads.some((lead) => lead.id === id && lead.isStale);

/** How the other servers change the look of this one's vote. */
function ballotLook(server: Server, world: World<ZooKeeper>): string {
  const context = contextOf(server);
  if (context?.role !== null) return '';
  const { leader, peerEpoch } = context.election.proposal;
  const hasEpoch = peerEpoch !== sharedEpoch(world);
  if (leader === adoptedCandidate(world)) return hasEpoch ? 'final with epoch' : 'final';
  return hasEpoch ? 'open with epoch' : 'open';
}

function placeNow(server: Server, world: World<ZooKeeper>): Place {
  const { kind, disk } = server;
  const context = contextOf(server);
  const { currentEpoch, acceptedEpoch } = disk.stable;
  const epochs = { epoch: currentEpoch, promised: acceptedEpoch };
  const hasPromised = acceptedEpoch > currentEpoch;
  return {
    ...plainPlace,
    ...(context === null ? {} : standing(server, context, world)),
    group: kind === 'observer' ? 'observers' : '',
    life: lifeOf(server),
    kept: [
      hasPromised
        ? {
            ...say('kept.promised', epochs),
            listId: 'zookeeper.list.kept.promised',
            quoteId: 'zookeeper.check.kept.promised',
          }
        : { ...say('kept.epoch', epochs), quoteId: 'zookeeper.check.kept.epoch' },
    ],
    ...(hasPromised && { hasArrow: true }),
    ...cellsOf(server, context, world),
  };
}

const formerRoles = { LOOKING: 'looking', FOLLOWING: 'follower', OBSERVING: 'observer', LEADING: 'stale' } as const;

/** The role of a running server, its epoch, and what it has in memory besides the log. */
function standing(
  server: Server,
  context: ServerContext,
  world: World<ZooKeeper>,
): Pick<Place, 'role' | 'era' | 'stance'> & Partial<Pick<Place, 'called' | 'onLane'>> {
  const { role, election } = context;
  const overview = overviewOf(world);
  if (isLeaving(server)) {
    const state = placeOf(server)?.state ?? 'LOOKING';
    const waiting = { called: say(`called.${formerRoles[state]}`), stance: [say('stance.awaitsDisk')] };
    return state === 'FOLLOWING' || state === 'OBSERVING'
      ? { ...waiting, role: 'plain', era: 'none' }
      : { ...waiting, role: 'looking', era: 'vacant' };
  }
  if (role === null) {
    const { leader } = election.proposal;
    const called = say(context.isObserver ? 'called.observer' : 'called.looking');
    const looking = { role: 'looking', era: 'vacant', called } as const;
    // An observer also has a candidate, but no vote.
    if (leader < 0 || context.isObserver) return { ...looking, stance: [say('stance.looks')] };
    return { ...looking, stance: [say('stance.votes'), ballotOf(election.proposal, world)] };
  }
  if (role.type === 'leader') {
    if (!role.serves) return { role: 'looking', era: 'vacant', stance: [say('stance.elected')] };
    const onLane = laneLabel('zookeeper', role.epoch);
    // A narrow card has room only for the short word.
    return isStale(overview, server)
      ? { role: 'stale', era: role.epoch, called: say('called.stale'), stance: [say('stance.stale')], onLane }
      : { role: 'leads', era: role.epoch, stance: [say('stance.leads')], onLane };
  }
  const called = say(context.isObserver ? 'called.observer' : 'called.follower');
  const leader = nameIn(world, role.leader);
  if (placeOf(server)?.phase !== 'broadcast') {
    const joining = isBehind(world, server) ? say('stance.catchesUp') : say('face.joins', { leader });
    const stance = isLost(world, server) ? say('stance.cannotReach', { leader }) : joining;
    return { role: 'joining', era: 'none', called, stance: [stance] };
  }
  const kind = context.isObserver ? 'observes' : 'follows';
  return {
    ...{ role: kind, era: role.epoch, called },
    stance: [say(`stance.${kind}`, { leader })],
    onLane: laneLabel('zookeeper', role.epoch),
  };
}

/** Whether a server cannot reach its leader: it has stopped, or a cut stops the messages of one of them. */
function isLost(world: World<ZooKeeper>, server: Server): boolean {
  const leader = leaderKnownTo(server);
  return leader !== null && (isCut(world, server.id, leader) || !isRunning(processOf(world, leader)));
}

/** Whether a server that joins its leader lacks a write of that leader. */
function isBehind(world: World<ZooKeeper>, server: Server): boolean {
  const id = placeOf(server)?.phase === 'broadcast' ? null : leaderKnownTo(server);
  const leader = id === null ? undefined : processOf(world, id);
  return leader !== undefined && sharedLength(logOf(leader), logOf(server)) < logOf(leader).length;
}

/** Committed entries are solid. A server shows that only when a leader has told it. */
function cellsOf(
  server: Server,
  context: ServerContext | null,
  world: World<ZooKeeper>,
): Pick<Place, 'cells' | 'earlier'> {
  const { history: onDisk } = savedPart(server.disk.stable, world.setup.rulesOff);
  // A truncation takes time. Until it is done, the disk still has the end of the log.
  const isCutting =
    onDisk.length > logOf(server).length && sharedLength(onDisk, logOf(server)) === logOf(server).length;
  const history = isCutting || context === null ? onDisk : logOf(server);
  const received = receivedAfter(context, history);
  const length = history.length + received.length;
  const earlier = Math.max(0, length - shownCells);
  const cells = Array.from({ length: length - earlier }, (_, i): Cell => {
    const slot = earlier + i;
    const txn = at(history, slot) ?? (received[slot - history.length] as Transaction);
    const { zxid, body } = txn;
    const isOnDisk = slot < history.length && hasWrite(onDisk, zxid);
    return {
      slot,
      label: shortZxid(zxid),
      era: epochOf(zxid),
      where: isOnDisk ? 'disk' : 'memory',
      committed: isKnownTo(server, slot, zxid, world),
      ...(!isTyped(txn) && { writes: 'path' in body ? body.path : body.type }),
    };
  });
  return { cells, earlier };
}

/** What a learner has received during synchronization and not yet added to its log. */
export function receivedAfter(context: ServerContext | null, history: Vector<Transaction>): readonly Transaction[] {
  const end = last(history)?.zxid ?? noZxid;
  return context?.role?.type === 'learner' ? context.role.unlogged.filter(({ zxid }) => zxid > end) : [];
}
