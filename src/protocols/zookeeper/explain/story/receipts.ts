import type { Availability, Receipts, Truth } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import { take, type Vector } from '../../../../engine/kernel/vector';
import type { ClientRequest, World } from '../../../../engine/kernel/world';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { actorBefore, isConfirmed, ruledOut } from '../../../shared/receipts/request-history';
import { isRead } from '../../model/broadcast/requests';
import type { Transaction } from '../../model/messages';
import type { ZooKeeper } from '../../model/state';
import { epochOf, shortZxid } from '../../model/zxid';
import { contextOf, logOf, placeOf } from '../ensemble';
import { lacksOwnQuorum } from '../voter-lists';
import { findWrite, majoritySide } from './overview';
import { newestLeadership, type Proposed, proposalsSince } from './proposals';
import { isStale } from './stale-read';
import { requestLabel } from './tokens';
import { canCommit } from './write-claims';

const longestName = 24;

export const receipts: Receipts<ZooKeeper> = {
  truth: (past, asked) => ({
    name: { id: 'story.plain', values: { text: requestLabel(asked.request, longestName) } },
    ...(isRead(asked.request)
      ? { fate: isStale(past.head.world, asked) ? { type: 'stale' } : null, isRead: true }
      : truthOfWrite(past, asked)),
  }),
  availability,
};

function availability(world: World<ZooKeeper>): Availability {
  if (canCommit(world)) return 'writable';
  const able = world.processes.flatMap(({ id, status }) => (status === 'up' && !lacksOwnQuorum(world, id) ? id : []));
  return majoritySide(world, able) === undefined ? 'stuck' : 'recovering';
}

function truthOfWrite(past: Past<ZooKeeper>, asked: ClientRequest<ZooKeeper>): Truth {
  const { id, step, outcome } = asked;
  const { world } = past.head;
  for (const each of proposalsSince(past, step))
    if (each.txn.origin?.request === id)
      return truthOfProposal(past, each, { fails: each.txn.body.type === 'error', isConfirmed: isConfirmed(asked) });
  const canArrive =
    outcome === null || comingMessages(world).some((each) => each.type === 'REQUEST' && each.origin.request === id);
  return { fate: canArrive ? null : { type: 'dropped' } };
}

/** A write that fails takes a zxid too, but its commit changes nothing. */
export function truthOfProposal(
  past: Past<ZooKeeper>,
  proposed: Proposed,
  { fails, isConfirmed }: Readonly<Record<'fails' | 'isConfirmed', boolean>>,
): Truth {
  const { txn } = proposed;
  const type = fateOf(past, proposed);
  const entry = { label: shortZxid(txn.zxid), era: epochOf(txn.zxid) };
  if (type !== 'dropped') return { entry, fate: type && { type: fails ? 'dropped' : type } };
  const fate = ruledOut(past, {
    isConfirmed,
    hasCopy: () => hasCopy(past.head.world, txn),
    isInLog: (server) => has(logOf(server), txn),
  });
  return { entry, fate };
}

function fateOf(
  past: Past<ZooKeeper>,
  { txn, step, leader, isCommitted }: Proposed,
): 'tookEffect' | 'dropped' | 'inconsistent' | null {
  const { world } = past.head;
  if (!hasCopy(world, txn)) return 'dropped';
  const newest = newestLeadership(past);
  if (newest.leader === null || (newest.leader === leader && newest.step <= step))
    return isCommitted ? 'tookEffect' : null;
  if (has(logOf(actorBefore(past, newest.step, newest.leader)), txn)) return 'tookEffect';
  // Clients can still read it from a second leader, or from a follower that could not truncate its snapshot (ZOOKEEPER-1549).
  const isServed = world.processes.some(
    (server) =>
      placeOf(server)?.phase === 'broadcast' && has(take(logOf(server), contextOf(server)?.applied ?? 0), txn),
  );
  return isServed ? 'inconsistent' : 'dropped';
}

/** After a wipe, two writes can have the same zxid. */
const isSame = (a: Transaction | undefined, b: Transaction): boolean =>
  a?.zxid === b.zxid && a.time === b.time && a.origin?.request === b.origin?.request;

const has = (log: Vector<Transaction>, txn: Transaction): boolean => isSame(findWrite(log, txn.zxid), txn);

const hasCopy = (world: World<ZooKeeper>, txn: Transaction): boolean =>
  world.processes.some((server) => {
    const role = contextOf(server)?.role;
    const isUnlogged = role?.type === 'learner' && role.unlogged.some((each) => isSame(each, txn));
    return isUnlogged || has(logOf(server), txn) || has(server.disk.stable.history, txn);
  }) ||
  comingMessages(world).some((each) =>
    'txn' in each ? isSame(each.txn, txn) : each.type === 'SNAP' && has(each.snapshot.history, txn),
  );
