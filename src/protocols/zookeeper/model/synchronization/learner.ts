import { at, lowerBound, slice } from '../../../../engine/kernel/vector';
import { commitNext } from '../broadcast/learner';
import { addToHistory, append, applyNext, receiveSnapshot, snapshotNow, takeBack, truncate } from '../data/database';
import { adoptEpoch } from '../election/election';
import { changeRole, hearLeader, impossible, learnerOf, owe, send } from '../learner-role';
import type { Arrival, Transaction } from '../messages';
import { because, isInForce, know, persist, persistEpoch, reach, type Turn } from '../turn';
import { epochOf, hexZxid, noZxid, shortZxid, type Zxid, zxidOf } from '../zxid';

/** DIFF: the leader will send only the missing transactions (Learner.syncWithLeader). */
export function beginDiff(turn: Turn, { message }: Arrival<'DIFF'>): void {
  hearLeader(turn);
  changeRole(turn, {
    syncMode: 'DIFF',
    writesLog: true,
    needsSnapshot: false,
    lastReceived: turn.context.lastProcessed,
  });
  because(turn, 'sync-committed-log', {
    mode: 'DIFF',
    zxid: shortZxid(message.zxid),
    lastZxid: shortZxid(turn.context.lastProcessed),
  });
}

/** TRUNC: the learner drops the end of its log, which the leader does not have (Learner.syncWithLeader). */
export function beginTrunc(turn: Turn, { message }: Arrival<'TRUNC'>): void {
  hearLeader(turn);
  const { lastProcessed } = turn.context;
  because(turn, 'truncate-divergent', { zxid: shortZxid(message.zxid), lastZxid: shortZxid(lastProcessed) });
  let acked = turn.context.stable.history.length;
  if (isInForce(turn, 'truncate-divergent')) {
    if (!truncate(turn, message.zxid)) return exit(turn, message.zxid);
    acked = explainKept(turn, message.zxid);
    know(turn, { lastProcessed: message.zxid });
    persist(turn);
  }
  changeRole(turn, { syncMode: 'TRUNC', writesLog: false, lastReceived: message.zxid, acked });
}

/** A server exits if its log does not reach back to the zxid of TRUNC (ExitCode.QUORUM_PACKET_ERROR). */
function exit(turn: Turn, zxid: Zxid): void {
  because(turn, 'cannot-truncate', { zxid: shortZxid(zxid) });
  turn.effects.push({ type: 'exit', code: 13 });
}

/**
 * Reports what the truncation kept. Returns where the leader's own proposals begin: it sends these again and needs
 * ACKs.
 */
function explainKept(turn: Turn, zxid: Zxid): number {
  const { history } = turn.context.stable;
  const newest = Math.max(zxid, zxidOf(learnerOf(turn.context).epoch, 0));
  const length = lowerBound(history, (txn) => txn.zxid > newest);
  const kept = at(history, length - 1)?.zxid ?? noZxid;
  if (kept > zxid) because(turn, 'kept-after-truncation', { zxid: shortZxid(zxid), kept: shortZxid(kept) });
  return length;
}

/**
 * SNAP: the learner replaces its database in memory. The old one stays on disk until NEWLEADER, so that a lost
 * connection cannot leave half of each (ZOOKEEPER-3642).
 */
export function beginSnap(turn: Turn, { message }: Arrival<'SNAP'>): void {
  hearLeader(turn);
  because(turn, 'sync-snapshot', {
    mode: 'SNAP',
    zxid: shortZxid(message.snapshot.zxid),
    lastZxid: shortZxid(turn.context.lastProcessed),
  });
  receiveSnapshot(turn, message.snapshot);
  changeRole(turn, {
    syncMode: 'SNAP',
    writesLog: false,
    lastReceived: message.snapshot.zxid,
    acked: message.snapshot.history.length,
  });
}

/** PROPOSAL during synchronization: keep it in memory. Its COMMIT can come before NEWLEADER or after UPTODATE. */
export function collectProposal(turn: Turn, { message }: Arrival<'PROPOSAL'>): void {
  hearLeader(turn);
  const { lastReceived, unlogged } = learnerOf(turn.context);
  if (unlogged.length > 0 && message.zxid <= lastReceived) {
    return impossible(turn, 'proposalOrder', { zxid: hexZxid(message.zxid), after: hexZxid(lastReceived) });
  }
  changeRole(turn, { unlogged: [...unlogged, message.txn], lastReceived: message.zxid });
}

/** COMMIT during synchronization: remember it if the log will be written, or else apply the transaction at once. */
export function collectCommit(turn: Turn, { message }: Arrival<'COMMIT'>): void {
  hearLeader(turn);
  const { unlogged, committed, writesLog, accepted } = learnerOf(turn.context);
  // ZooKeeper throws a NullPointerException here (ZOOKEEPER-4394).
  if (accepted && unlogged.length === 0 && !isInForce(turn, 'open-proposals-wait'))
    return impossible(turn, 'commitMismatch', { zxid: hexZxid(message.zxid), pending: '-' });
  if (writesLog) return changeRole(turn, { committed: [...committed, message.zxid] });
  const [txn, ...rest] = unlogged;
  // ZooKeeper only logs a warning in this case.
  if (txn?.zxid !== message.zxid) return;
  applyUnlogged(turn, txn);
  changeRole(turn, { unlogged: rest, acked: turn.context.stable.history.length });
}

/** INFORM during synchronization: an observer receives only committed transactions. */
export function collectInform(turn: Turn, { message }: Arrival<'INFORM'>): void {
  hearLeader(turn);
  const { unlogged, committed, writesLog } = learnerOf(turn.context);
  if (!writesLog) return applyUnlogged(turn, message.txn);
  changeRole(turn, {
    unlogged: [...unlogged, message.txn],
    committed: [...committed, message.zxid],
    lastReceived: message.zxid,
  });
}

/** Applies a transaction that is not in the log. The snapshot at NEWLEADER writes it to disk. */
function applyUnlogged(turn: Turn, txn: Transaction): void {
  forgetSentAgain(turn, txn);
  addToHistory(turn, txn);
  applyNext(turn);
}

/** A truncation can keep some of the leader's own proposals. The leader sends these again, starting with this one. */
function forgetSentAgain(turn: Turn, { zxid }: Transaction): void {
  const { syncMode } = learnerOf(turn.context);
  if (syncMode !== 'TRUNC' || !isInForce(turn, 'truncate-divergent')) return;
  takeBack(turn, zxid);
  // The leader still waits for their ACKs.
  changeRole(turn, { acked: Math.min(learnerOf(turn.context).acked, turn.context.stable.history.length) });
}

/**
 * NEWLEADER: write all committed transactions to disk, then the epoch, then send the ACK. In any other order, a crash
 * can leave a quorum that has acknowledged transactions without having them on disk (ZOOKEEPER-3911, -4643, -4646).
 */
export function acceptNewLeader(turn: Turn, { message }: Arrival<'NEWLEADER'>): void {
  const { needsSnapshot, syncMode } = learnerOf(turn.context);
  const epoch = epochOf(message.zxid);
  hearLeader(turn);
  const known = turn.context.stable.history.length;
  const epochLast = isInForce(turn, 'current-epoch-last');
  if (!epochLast) persistEpoch(turn, epoch);
  if (needsSnapshot) persist(turn, { snapshot: snapshotNow(turn.context) });
  // ZooKeeper 3.8.0 waits for the snapshot and the epoch, but not for these transactions (ZOOKEEPER-4646).
  else if (isInForce(turn, 'sync-on-disk-first')) logCommitted(turn);
  because(turn, 'sync-on-disk-first', { mode: syncMode, epoch, lastZxid: shortZxid(turn.context.lastProcessed) });
  // If the epoch came first, a crash could leave a new epoch with an old log. That server would win the next election
  // and make the others delete committed transactions (ZOOKEEPER-4643).
  if (epochLast) persistEpoch(turn, epoch);
  changeRole(turn, { accepted: true, writesLog: true, acked: turn.context.stable.history.length });
  if (!isInForce(turn, 'new-leader-ack-first')) oweAcks(turn, known);
  owe(turn, { type: 'ACK', zxid: message.zxid });
  if (!isInForce(turn, 'open-proposals-wait')) logOpen(turn);
  // The server has accepted the leader, so from now on syncLimit applies instead of initLimit.
  hearLeader(turn);
  reach(turn, 'synced', { sid: turn.context.self, mode: syncMode, epoch });
}

/**
 * Appends and applies the committed transactions in order. An observer does this only after UPTODATE. Open proposals
 * stay in memory, because their COMMIT can still follow (ZOOKEEPER-4394).
 */
function logCommitted(turn: Turn): void {
  const { unlogged, committed } = learnerOf(turn.context);
  if (turn.context.isObserver || committed.length === 0) return;
  for (const txn of unlogged.slice(0, committed.length)) {
    append(turn, txn);
    applyNext(turn);
  }
  persist(turn);
  changeRole(turn, { unlogged: unlogged.slice(committed.length), committed: [] });
  if (!isInForce(turn, 'committed-log-complete')) know(turn, { uncached: [...turn.context.uncached, ...committed] });
}

/** Logs and acknowledges the open proposals too, and forgets that they are open (ZOOKEEPER-4394). */
function logOpen(turn: Turn): void {
  const { unlogged } = learnerOf(turn.context);
  if (turn.context.isObserver || unlogged[0] === undefined) return;
  forgetSentAgain(turn, unlogged[0]);
  const known = turn.context.stable.history.length;
  for (const txn of unlogged) append(turn, txn);
  persist(turn);
  oweAcks(turn, known);
  changeRole(turn, { unlogged: [], acked: turn.context.stable.history.length });
}

/** Acknowledges each transaction from a position on, once the disk has it. */
function oweAcks(turn: Turn, from: number): void {
  for (const { zxid } of slice(turn.context.stable.history, from)) owe(turn, { type: 'ACK', zxid });
}

/** UPTODATE: a quorum has the leader's history. Start to serve clients, and log all open proposals. */
export function startServing(turn: Turn): void {
  const { epoch, unlogged, committed } = learnerOf(turn.context);
  hearLeader(turn);
  // ZooKeeper sends this ACK twice. The leader does not count the second one, because its counter is 0.
  send(turn, { type: 'ACK', zxid: zxidOf(epoch, 0) });
  adoptEpoch(turn, epoch);
  // Everything applied so far is committed. The proposals below might still be open.
  know(turn, { committed: turn.context.applied });
  changeRole(turn, { unlogged: [], committed: [] });
  if (unlogged[0] !== undefined) forgetSentAgain(turn, unlogged[0]);
  for (const txn of unlogged) append(turn, txn);
  if (unlogged.length > 0) persist(turn);
  for (const zxid of committed) commitNext(turn, zxid);
  reach(turn, 'upToDate', { sid: turn.context.self, epoch, lastZxid: shortZxid(turn.context.lastProcessed) });
}
