import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { at, slice, vectorOf } from '../../../../engine/kernel/vector';
import { nodes } from '../data/data-tree';
import { shipment } from '../data/database';
import { entriesOf, filesFrom } from '../data/log-files';
import { adoptEpoch } from '../election/election';
import { awaitPacket, changeHandler, changeLead, handlerOf, handlers, hasEpochQuorum, leaderOf } from '../leader-role';
import type { Arrival, Packet, Transaction } from '../messages';
import { isQuorum, isVoter, quorumSize } from '../quorum-verifier';
import type { LearnerHandler, ServerContext, Stable } from '../state';
import { because, isInForce, know, reach, sendPacket, startTimer, stopTimer, type Turn } from '../turn';
import { shortZxid, unsetZxid, type Zxid, zxidOf } from '../zxid';
import { chooseSync, type SyncChoice, withSafeTruncation } from './sync-choice';

/** The bytes that a log file takes on disk, because ZooKeeper preallocates it (FilePadding). */
const logFileSize = 64 * 1024 * 1024;

/**
 * Sends a learner what it lacks, then NEWLEADER. From now on it gets new proposals too (LearnerHandler.syncFollower).
 * The channel is FIFO, so the ACK of NEWLEADER covers everything before it.
 */
export function syncLearner(turn: Turn, sid: ProcessId): void {
  const handler = leaderOf(turn.context).learners[sid];
  if (handler === undefined) return;
  const { config } = turn.context;
  const choice = syncFor(turn.context, handler);
  if (config.safeTruncation) forgetAcks(turn, sid);
  explain(turn, handler, choice);
  const send = (packet: Packet): void => sendPacket(turn, sid, handler.connection, packet);
  if (choice.mode === 'SNAP') send({ type: 'SNAP', zxid: choice.zxid, snapshot: shipment(turn.context) });
  else send({ type: choice.mode, zxid: choice.zxid });
  // COMMIT can follow at once, even if no quorum has the transaction yet: the learner serves no client before UPTODATE.
  for (const txn of choice.missing) {
    send({ type: 'PROPOSAL', zxid: txn.zxid, txn });
    send({ type: 'COMMIT', zxid: txn.zxid });
  }
  startForwarding(turn, handler, choice);
  const { epoch } = leaderOf(turn.context);
  send({ type: 'NEWLEADER', zxid: zxidOf(epoch, 0) });
}

/**
 * A learner that returns drops the open proposals, and logs them again only after UPTODATE. ZooKeeper still counts its old
 * ACKs (Leader.Proposal), so it can commit a write that no quorum has on disk.
 */
function forgetAcks(turn: Turn, sid: ProcessId): void {
  const { outstanding } = leaderOf(turn.context);
  changeLead(turn, {
    outstanding: outstanding.map(({ txn, acks }) => ({ txn, acks: acks.filter((id) => id !== sid) })),
  });
}

/**
 * A new follower also needs the open proposals. Observers get transactions only after the commit. Forwarding starts
 * now, not after the ACK of NEWLEADER. Otherwise a proposal made in between would never reach the learner.
 */
function startForwarding(turn: Turn, handler: LearnerHandler, choice: SyncChoice): void {
  const { outstanding } = leaderOf(turn.context);
  const open = handler.isObserver ? [] : outstanding.filter(({ txn }) => txn.zxid > choice.upTo);
  for (const { txn } of open)
    sendPacket(turn, handler.sid, handler.connection, { type: 'PROPOSAL', zxid: txn.zxid, txn });
  const snapReplacesTrunc = choice.because === 'sync-cannot-go-back';
  awaitPacket(turn, {
    ...handler,
    stage: 'newLeaderSent',
    isForwarding: true,
    syncMode: choice.mode,
    snapReplacesTrunc,
  });
}

/** How a leader synchronizes a learner that has reported this. */
export function syncFor(
  leader: ServerContext,
  { lastZxid, oldestCut }: Pick<LearnerHandler, 'lastZxid' | 'oldestCut'>,
): SyncChoice {
  const usual = chooseSync(syncInput(leader, lastZxid));
  return leader.config.safeTruncation ? withSafeTruncation(usual, leader.lastProcessed, oldestCut) : usual;
}

export function syncInput(context: ServerContext, peerLastZxid: Zxid) {
  const { lastProcessed, config } = context;
  const { log, from, to } = committedLogOf(context);
  const oldest = at(log, from);
  const isEmpty = from >= to || oldest === undefined;
  return {
    ...{ peerLastZxid, lastProcessed, rule: config.syncRule },
    committedLog: () => slice(log, from, to),
    minCommitted: isEmpty ? lastProcessed : oldest.zxid,
    maxCommitted: isEmpty ? lastProcessed : (at(log, to - 1) ?? oldest).zxid,
    transactionLog: transactionLogFrom(context, peerLastZxid),
  };
}

/** The committed log, as a part of a log. */
function committedLogOf({ stable, applied, committedFrom, uncached }: ServerContext) {
  if (uncached.length === 0) return { log: stable.history, from: committedFrom, to: applied };
  const cached = [...slice(stable.history, committedFrom, applied)].filter(({ zxid }) => !uncached.includes(zxid));
  return { log: vectorOf(cached), from: 0, to: cached.length };
}

/**
 * The log files from a zxid on (ZKDatabase.getProposalsFromTxnLog). Null if they do not reach back that far, or if they
 * are larger than the size factor allows. The first file does not count, because it is already open.
 */
function transactionLogFrom({ stable, config }: ServerContext, zxid: Zxid): (() => Iterable<Transaction>) | null {
  if (config.snapshotSizeFactor < 0) return null;
  const files = filesFrom(stable, zxid);
  // The newest file does not count, so a single one is never too large.
  const limit = files.length > 1 ? snapshotSize(stable.snapshot) * config.snapshotSizeFactor : 0;
  const isTooLarge = limit > 0 && (files.length - 1) * logFileSize > limit;
  return files.length === 0 || isTooLarge ? null : () => entriesOf(stable, files);
}

/** The approximate size of a snapshot file in bytes (FileSnap). */
const snapshotSize = oncePer(({ tree }: ServerContext['stable']['snapshot']): number => {
  let bytes = 0;
  for (const { path, stat } of nodes(tree)) bytes += path.length + stat.dataLength + 80;
  return bytes;
});

function explain(turn: Turn, { sid, lastZxid }: LearnerHandler, choice: SyncChoice): void {
  const { minCommitted, maxCommitted, lastProcessed } = syncInput(turn.context, lastZxid);
  because(turn, choice.because, {
    ...{ learner: sid, mode: choice.mode, peerLastZxid: shortZxid(lastZxid), lastProcessed: shortZxid(lastProcessed) },
    ...{
      minCommitted: shortZxid(minCommitted),
      maxCommitted: shortZxid(maxCommitted),
      missing: choice.missing.length,
      zxid: shortZxid(choice.zxid),
    },
  });
}

/** The first ACK of a learner: it has the leader's history and its epoch on disk (Leader.waitForNewLeaderAck). */
export function receiveNewLeaderAck(turn: Turn, { from, connection, message }: Arrival<'ACK'>): void {
  const handler = handlerOf(turn.context, from, connection);
  if (handler === null || handler.stage !== 'newLeaderSent') return;
  const { epoch, serves } = leaderOf(turn.context);
  // Count only the ACK of NEWLEADER. A learner might send the ACK of a proposal too early (ZOOKEEPER-4685).
  const isOther = message.zxid !== zxidOf(epoch, 0);
  if (isOther && isInForce(turn, 'new-leader-ack-first')) return;
  changeHandler(turn, handler, { stage: 'newLeaderAcked', acked: message.zxid });
  // A late learner need not wait: the quorum already exists.
  if (serves) return sendUpToDate(turn);
  // ZooKeeper does not wait for a second ACK, so this learner never counts.
  if (isOther) return because(turn, 'ack-out-of-turn', { from, zxid: shortZxid(message.zxid) });
  countNewLeaderAck(turn, from);
}

/** The disk has written something. If the new epoch is there, the leader acknowledges its own NEWLEADER. */
export function epochSynced(turn: Turn, durable: Stable): void {
  if (hasEpochQuorum(turn.context) && durable.currentEpoch >= leaderOf(turn.context).epoch)
    countNewLeaderAck(turn, turn.context.self);
}

function countNewLeaderAck(turn: Turn, sid: ProcessId): void {
  const { config } = turn.context;
  const { newLeaderAcks, serves } = leaderOf(turn.context);
  if (serves || !isVoter(config, sid) || newLeaderAcks.includes(sid)) return;
  const acks = [...newLeaderAcks, sid];
  // The next leader needs a quorum of votes, and one of those voters is in this quorum. So it cannot lack this history.
  const isEnough = isQuorum(config, acks) && acks.includes(turn.context.self);
  because(turn, 'new-leader-acked', { from: sid, acked: acks, quorum: quorumSize(config), serves: isEnough });
  changeLead(turn, { newLeaderAcks: acks });
  if (isEnough) serve(turn);
}

/** A quorum has the leader's history, so all of it is committed. Start to serve clients (Leader.startZkServer). */
export function serve(turn: Turn): void {
  const { epoch } = leaderOf(turn.context);
  const zxid = zxidOf(epoch, 0);
  because(turn, 'leader-serves', { epoch, zxid: shortZxid(zxid) });
  changeLead(turn, { serves: true, lastCommitted: zxidOf(epoch, turn.context.config.initialCounter) });
  // This includes transactions that an earlier leader proposed but never committed. Their clients did not get an
  // answer.
  know(turn, { lastProcessed: zxid, committed: turn.context.applied });
  adoptEpoch(turn, epoch);
  stopTimer(turn, 'quorumWait');
  sendUpToDate(turn);
  startTimer(turn, 'tick', turn.context.config.tickTime / 2);
  reach(turn, 'serving', { sid: turn.context.self, epoch });
}

function sendUpToDate(turn: Turn): void {
  for (const handler of handlers(turn.context)) {
    if (handler.stage !== 'newLeaderAcked') continue;
    sendPacket(turn, handler.sid, handler.connection, { type: 'UPTODATE', zxid: unsetZxid });
    awaitPacket(turn, { ...handler, stage: 'upToDate' });
  }
}
