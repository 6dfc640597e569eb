import type { ConnectionEvent } from '../../../engine/kernel/protocol';
import { abandonAll } from './broadcast/requests';
import { keepUnsaved, reload } from './data/database';
import { depart } from './departure';
import type { Packet } from './messages';
import type { Departure, LearnerRole, ServerContext, Stable } from './state';
import {
  because,
  initTime,
  isInForce,
  know,
  ownRole,
  sendPacket,
  startTimer,
  stopTimer,
  syncTime,
  type Turn,
} from './turn';

/** The state of a learner. Call it only while the server follows or observes. */
export const learnerOf = ({ role }: ServerContext): LearnerRole => {
  if (role?.type !== 'learner') throw new Error('a learner has a learner role');
  return role;
};

export function changeRole(turn: Turn, part: Partial<LearnerRole>): void {
  Object.assign(ownRole(turn, learnerOf(turn.context)), part);
}

export function send(turn: Turn, packet: Packet): void {
  const { leader, connection, isClosed } = learnerOf(turn.context);
  if (connection !== null && !isClosed) sendPacket(turn, leader, connection, packet);
}

/** Every packet from the leader restarts the read timeout. */
export const hearLeader = (turn: Turn): void => {
  const { accepted } = learnerOf(turn.context);
  startTimer(turn, 'readTimeout', accepted ? syncTime(turn.context) : initTime(turn.context));
};

/** Sends a packet after the disk has written the current state, or at once if the rule is off. */
export function owe(turn: Turn, packet: Packet, rule?: 'accepted-epoch-on-disk'): void {
  if (rule !== undefined && !isInForce(turn, rule)) return send(turn, packet);
  const { owed } = learnerOf(turn.context);
  changeRole(turn, { owed: [...owed, { packet, needs: turn.context.asked }] });
}

/** The disk has written something: send the packets that waited for it. */
export function sendOwed(turn: Turn, durable: Stable): void {
  const { owed } = learnerOf(turn.context);
  const isDue = (needs: Stable): boolean => covers(durable, needs);
  for (const { packet, needs } of owed) if (isDue(needs)) send(turn, packet);
  if (owed.some(({ needs }) => isDue(needs))) changeRole(turn, { owed: owed.filter(({ needs }) => !isDue(needs)) });
}

/**
 * Whether a disk contains everything that a packet waits for. The disk skips a write if a newer one waits, so a newer
 * state counts too.
 */
const covers = (durable: Stable, asked: Stable): boolean =>
  durable === asked ||
  (durable.acceptedEpoch >= asked.acceptedEpoch &&
    durable.currentEpoch >= asked.currentEpoch &&
    durable.history.length >= asked.history.length &&
    durable.snapshot.zxid >= asked.snapshot.zxid);

/** Leaves the leader. The chart then returns to LOOKING, once the disk has finished. */
export function leave(turn: Turn, departure: Departure, facts: Readonly<Record<string, string | number>>): void {
  const { leader } = learnerOf(turn.context);
  because(turn, 'leader-lost', { reason: departure, leader, ...facts });
  depart(turn, departure, 'leaderLost', { sid: turn.context.self, leader, reason: departure });
}

/** A correct leader never sends this, and a FIFO channel never delivers it. ZooKeeper exits or throws here. */
export function impossible(turn: Turn, what: string, facts: Readonly<Record<string, string | number>>): void {
  because(turn, 'impossible', { what, ...facts });
  leave(turn, 'outOfOrder', { what });
}

/** The leader closed the connection. */
export function leaderHungUp(
  turn: Turn,
  { connection }: Extract<ConnectionEvent<'quorum'>, { type: 'disconnected' }>,
): void {
  if (connection !== learnerOf(turn.context).connection) return;
  changeRole(turn, { isClosed: true });
  noticeClosed(turn);
}

/**
 * Whether the learner waits for its disk before it answers its leader. In ZooKeeper the main thread waits here, and only this
 * thread reads from the leader and starts an election. So a server never votes with an epoch or a log that a crash could take back.
 */
const isBlocked = (context: ServerContext): boolean => learnerOf(context).owed.length > 0;

/** The learner finds a closed connection when it next reads from it. */
export function noticeClosed(turn: Turn): void {
  if (learnerOf(turn.context).isClosed && !isBlocked(turn.context)) leave(turn, 'leaderGone', {});
}

/** The leader was silent or unreachable for too long. */
export function leaderFellSilent(turn: Turn): void {
  // The read timeout applies only while the learner reads.
  if (isBlocked(turn.context)) return hearLeader(turn);
  leave(turn, learnerOf(turn.context).connection === null ? 'leaderUnreachable' : 'leaderSilent', {});
}

/**
 * Leaves the role and disconnects all clients. If a snapshot was incomplete, reload the old database (ZOOKEEPER-3642).
 */
export function stopLearning(turn: Turn): void {
  const { connection, accepted, syncMode } = learnerOf(turn.context);
  if (connection !== null) turn.effects.push({ type: 'hangUp', connection });
  // ZooKeeper reloads only after SNAP. After TRUNC, its database can contain more than its log (ZOOKEEPER-5094).
  if (!accepted && syncMode === 'TRUNC' && isInForce(turn, 'forget-unsaved-trunc')) reload(turn);
  if (!accepted && syncMode === 'SNAP') (isInForce(turn, 'forget-unsaved-snap') ? reload : keepUnsaved)(turn);
  abandonAll(turn);
  stopTimer(turn, 'readTimeout');
  stopTimer(turn, 'reconnect');
  know(turn, { role: null, departure: null });
}
