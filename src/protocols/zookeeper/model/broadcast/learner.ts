import { at, slice } from '../../../../engine/kernel/vector';
import { append, applyNext } from '../data/database';
import { changeRole, hearLeader, impossible, learnerOf, send } from '../learner-role';
import type { Arrival } from '../messages';
import type { Stable } from '../state';
import { because, isInForce, own, persist, type Turn } from '../turn';
import { hexZxid, noZxid, unsetZxid, type Zxid } from '../zxid';
import { type Asked, answerApplied, answerRead, expectAnswer, isRead } from './requests';

/**
 * PROPOSAL in broadcast: log it. The follower sends the ACK after the disk has written it. With an earlier ACK, the
 * leader could commit a write that a crash then removes from a quorum.
 */
export function logProposal(turn: Turn, { message }: Arrival<'PROPOSAL'>): void {
  hearLeader(turn);
  const end = at(turn.context.stable.history, turn.context.stable.history.length - 1)?.zxid ?? noZxid;
  if (message.zxid <= end) return; // A duplicate. A real follower logs a warning.
  append(turn, message.txn);
  persist(turn);
  if (!isInForce(turn, 'log-before-ack')) {
    send(turn, { type: 'ACK', zxid: message.zxid });
    changeRole(turn, { acked: turn.context.stable.history.length });
  }
  if (!isInForce(turn, 'commit-before-apply')) commitNext(turn, message.zxid);
}

/** The disk has written proposals: send their ACKs (SendAckRequestProcessor). One write to disk can contain several. */
export function acknowledgeLogged(turn: Turn, durable: Stable): void {
  const { acked } = learnerOf(turn.context);
  if (durable.history.length <= acked) return;
  for (const { zxid } of slice(durable.history, acked)) send(turn, { type: 'ACK', zxid });
  changeRole(turn, { acked: durable.history.length });
}

/**
 * COMMIT in broadcast: apply the oldest proposal. It must be the one in the packet (FollowerZooKeeperServer.commit).
 */
export function commitProposal(turn: Turn, { message }: Arrival<'COMMIT'>): void {
  hearLeader(turn);
  if (message.zxid <= turn.context.lastProcessed && turn.context.committed >= turn.context.applied) return;
  commitNext(turn, message.zxid);
}

/**
 * Applying another transaction than the leader would give this server a different tree, so it leaves its leader
 * instead.
 */
export function commitNext(turn: Turn, zxid: Zxid): void {
  const { stable, applied, tree } = turn.context;
  const pending = at(stable.history, applied);
  if (pending === undefined || pending.zxid !== zxid) {
    return impossible(turn, 'commitMismatch', {
      zxid: hexZxid(zxid),
      pending: pending === undefined ? '-' : hexZxid(pending.zxid),
    });
  }
  applyNext(turn);
  own(turn).committed = turn.context.applied;
  answerApplied(turn, pending, tree);
}

/** INFORM in broadcast: an observer applies the transaction at once, because no quorum waits for its disk. */
export function applyInform(turn: Turn, { message }: Arrival<'INFORM'>): void {
  hearLeader(turn);
  append(turn, message.txn);
  persist(turn);
  commitNext(turn, message.zxid);
}

export function answerPing(turn: Turn, { message }: Arrival<'PING'>): void {
  hearLeader(turn);
  send(turn, { type: 'PING', zxid: message.zxid });
}

/**
 * A client's request: answer a read from this tree, and forward a write to the leader (FollowerRequestProcessor). The
 * read can miss a write that the leader has already committed.
 */
export function forwardRequest(turn: Turn, asked: Asked): void {
  const { request, id, at: time } = asked;
  if (isRead(request)) return answerRead(turn, asked, request);
  expectAnswer(turn, asked, request);
  because(turn, 'forward-to-leader', { request: id, leader: learnerOf(turn.context).leader });
  const origin = { server: turn.context.self, request: id };
  send(turn, { type: 'REQUEST', zxid: unsetZxid, request, origin, time: Math.floor(time / 1000) });
}
