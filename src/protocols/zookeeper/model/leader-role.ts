import type { ConnectionId, ProcessId } from '../../../engine/kernel/ids';
import type { ConnectionEvent } from '../../../engine/kernel/protocol';
import { abandonAll } from './broadcast/requests';
import { depart } from './departure';
import type { Arrival } from './messages';
import { isQuorum, isVoter, quorumSize } from './quorum-verifier';
import type { Departure, LeaderRole, LearnerHandler, ServerContext } from './state';
import { because, initTime, know, type Mutable, ownRole, startTimer, stopTimer, syncTime, type Turn } from './turn';
import { epoch as epochNumber, noZxid } from './zxid';

/** The state of a leader. Call it only while the server leads. */
export const leaderOf = ({ role }: ServerContext): LeaderRole => {
  if (role?.type !== 'leader') throw new Error('a leader has a leader role');
  return role;
};

/** The state of a leader as this turn's own copy, which the turn may change. */
export const ownLead = (turn: Turn): Mutable<LeaderRole> => ownRole(turn, leaderOf(turn.context));

/** Changes several fields. In code that runs often, use `ownLead`, which is faster. */
export function changeLead(turn: Turn, part: Partial<LeaderRole>): void {
  Object.assign(ownLead(turn), part);
}

export const changeHandler = (turn: Turn, handler: LearnerHandler, part: Partial<LearnerHandler>): void =>
  putHandler(turn, { ...handler, ...part });

/** Adds or replaces what the leader knows about a learner. */
export function putHandler(turn: Turn, handler: LearnerHandler): void {
  const lead = ownLead(turn);
  lead.learners = { ...lead.learners, [handler.sid]: handler };
}

/** All learners, ordered by sid. */
export const handlers = (context: ServerContext): readonly LearnerHandler[] =>
  Object.values(leaderOf(context).learners);

/** The learner that sent a packet. Null if it has a newer connection since then. */
export function handlerOf(
  context: ServerContext,
  sid: ProcessId,
  connection: ConnectionId | null,
): LearnerHandler | null {
  const handler = leaderOf(context).learners[sid];
  return handler?.connection === connection ? (handler ?? null) : null;
}

/**
 * Waits for the next packet of a learner, until UPTODATE for initLimit, then for syncLimit (LearnerHandler.run). If the
 * learner has to wait for a quorum, `quorumWait` ends before this timer.
 */
export function awaitPacket(turn: Turn, handler: LearnerHandler): void {
  putHandler(turn, handler);
  startTimer(turn, handler.timeout, handler.stage === 'upToDate' ? syncTime(turn.context) : initTime(turn.context));
}

/** Closes a learner's connection and forgets it (LearnerHandler.shutdown). */
export function closeHandler(turn: Turn, handler: LearnerHandler): void {
  forget(turn, handler);
  turn.effects.push({ type: 'hangUp', connection: handler.connection });
}

function forget(turn: Turn, { sid, timeout }: LearnerHandler): void {
  const { [sid]: _, ...learners } = leaderOf(turn.context).learners;
  changeLead(turn, { learners });
  stopTimer(turn, timeout);
}

/** A learner has connected (LearnerCnxAcceptor). A new connection replaces an older one of the same server. */
export function greetLearner(
  turn: Turn,
  { peer, connection }: Extract<ConnectionEvent<'quorum'>, { type: 'connected' }>,
): void {
  const old = leaderOf(turn.context).learners[peer];
  if (old !== undefined) closeHandler(turn, old);
  const { tick } = leaderOf(turn.context);
  const { initLimit, syncLimit } = turn.context.config;
  awaitPacket(turn, {
    connection,
    timeout: `learnerTimeout.${peer}`,
    sid: peer,
    isObserver: !isVoter(turn.context.config, peer),
    stage: 'connected',
    acceptedEpoch: epochNumber(0),
    lastZxid: noZxid,
    currentEpoch: -1,
    oldestCut: null,
    syncMode: null,
    snapReplacesTrunc: false,
    isForwarding: false,
    ackDeadline: tick + initLimit + syncLimit,
    acked: noZxid,
    unacked: null,
  });
}

/**
 * A learner has disconnected. At the next tick, the leader checks whether it still has a quorum. Until then it may come
 * back.
 */
export function learnerGone(
  turn: Turn,
  { peer, connection }: { readonly peer: ProcessId; readonly connection: ConnectionId },
): void {
  const handler = handlerOf(turn.context, peer, connection);
  if (handler !== null) forget(turn, handler);
}

/** Every packet from a learner extends its deadlines for the next one. */
export function hear(turn: Turn, { from, connection }: Arrival<'PING' | 'REQUEST'>): void {
  const handler = handlerOf(turn.context, from, connection);
  const ackDeadline = leaderOf(turn.context).tick + turn.context.config.syncLimit;
  if (handler !== null) awaitPacket(turn, { ...handler, ackDeadline });
}

/**
 * Whether a quorum, including the leader, has acknowledged the new epoch. These servers now refuse leaders of older
 * epochs.
 */
export const hasEpochQuorum = (context: ServerContext): boolean => {
  const { epochAcks, serves } = leaderOf(context);
  // A reconfiguration changes the voters, but the epoch stays established.
  return serves || (epochAcks.includes(context.self) && isQuorum(context.config, epochAcks));
};

/** No quorum has answered in time, in discovery or synchronization. */
export const giveUpWaiting = (turn: Turn): void => {
  const { self, config, asked, durable } = turn.context;
  // The wait for the ACKs of NEWLEADER begins only once the epoch is on disk (QuorumPeer.setCurrentEpoch).
  if (asked.currentEpoch > durable.currentEpoch) return startTimer(turn, 'quorumWait', initTime(turn.context));
  const { epochIsFixed, registered, epochAcks, newLeaderAcks } = leaderOf(turn.context);
  const have = hasEpochQuorum(turn.context) ? newLeaderAcks : epochIsFixed ? epochAcks : registered;
  // A leader counts itself once the new epoch is on its own disk.
  resign(turn, have.includes(self) ? 'notFollowed' : 'ownDisk', { have, quorum: quorumSize(config) });
};

/** Stops leading. The chart then returns to LOOKING, once the disk has finished. */
export function resign(
  turn: Turn,
  departure: Departure,
  facts: Readonly<Record<string, string | number | readonly number[]>>,
): void {
  because(turn, departure === 'rollover' ? 'counter-exhausted' : 'quorum-lost', { reason: departure, ...facts });
  depart(turn, departure, 'quorumLost', { sid: turn.context.self, reason: departure });
}

/**
 * Disconnects all learners and clients. Open proposals stay in the log (Leader.shutdown). A later leader can still
 * commit them.
 */
export function stopLeading(turn: Turn): void {
  for (const handler of handlers(turn.context)) closeHandler(turn, handler);
  turn.effects.push({ type: 'listen', channel: 'quorum', open: false });
  stopTimer(turn, 'tick');
  stopTimer(turn, 'quorumWait');
  abandonAll(turn);
  know(turn, { role: null, departure: null });
}
