import { type ConnectionId, milliseconds, type ProcessId } from '../../../../engine/kernel/ids';
import type { ConnectionEvent } from '../../../../engine/kernel/protocol';
import type { Notification } from '../messages';
import type { ElectionPeer } from '../state';
import { because, know, type Turn } from '../turn';

/** The timeout of a connection attempt in milliseconds (zookeeper.cnxTimeout). */
const connectTimeout = 5000;

const unknownPeer: ElectionPeer = { connection: null, dialling: false, queued: null, lastSent: null };

/**
 * Queues a notification for a peer (QuorumCnxManager.toSend). The queue keeps only the newest one. Only the current
 * vote counts, so a peer loses nothing.
 */
export function post(turn: Turn, to: ProcessId, notification: Notification): void {
  const peer = turn.context.peers[to] ?? unknownPeer;
  if (peer.connection !== null) {
    change(turn, to, { ...peer, queued: null, lastSent: notification });
    turn.effects.push({ type: 'send', to, connection: peer.connection, message: notification });
    return;
  }
  change(turn, to, { ...peer, queued: notification });
  connectOne(turn, to);
}

/** Connects to a peer, unless a connection exists or is being made (connectOne). */
export function connectOne(turn: Turn, to: ProcessId): void {
  const peer = turn.context.peers[to] ?? unknownPeer;
  if (peer.connection !== null || peer.dialling) return;
  change(turn, to, { ...peer, dialling: true });
  turn.effects.push({ type: 'dial', to, channel: 'election', timeout: milliseconds(connectTimeout) });
}

/**
 * Whether any peer has received its queued notification (haveDelivered). False without any peers, so that the caller
 * connects.
 */
export const haveDelivered = (turn: Turn): boolean =>
  Object.values(turn.context.peers).some((peer) => peer.queued === null);

/** Connects to all peers for which this server ever had a notification (connectAll). */
export function connectAll(turn: Turn): void {
  for (const sid in turn.context.peers) connectOne(turn, Number(sid) as ProcessId);
}

type Connected = Extract<ConnectionEvent<'election' | 'quorum'>, { type: 'connected' }>;
type Gone = Extract<ConnectionEvent<'election' | 'quorum'>, { type: 'disconnected' | 'dialFailed' }>;

/**
 * A connection opens (initiateConnection, handleConnection). Only the server with the larger sid may keep a connection
 * that it opened. It closes connections from the smaller one, and connects back. Otherwise two servers that connect to
 * each other at the same time would have two connections.
 */
export function electionConnected(turn: Turn, { peer: sid, connection, dialled }: Connected): void {
  const peer = turn.context.peers[sid] ?? unknownPeer;
  const mayKeep = dialled ? turn.context.self > sid : sid > turn.context.self;
  because(turn, 'larger-sid-connects', { self: turn.context.self, peer: sid, openedBySelf: dialled, kept: mayKeep });
  if (mayKeep) return keep(turn, sid, { ...peer, dialling: dialled ? false : peer.dialling }, connection);
  hangUp(turn, connection);
  if (dialled) return change(turn, sid, { ...peer, dialling: false });
  if (peer.connection !== null) hangUp(turn, peer.connection);
  change(turn, sid, { ...peer, connection: null });
  connectOne(turn, sid);
}

/**
 * A new SendWorker sends the queued message, or repeats the last one, because the peer might have crashed before
 * reading it.
 */
function keep(turn: Turn, sid: ProcessId, peer: ElectionPeer, connection: ConnectionId): void {
  if (peer.connection !== null) hangUp(turn, peer.connection);
  const message = peer.queued ?? peer.lastSent;
  change(turn, sid, { ...peer, connection, queued: null, lastSent: message });
  if (message === null) return;
  if (peer.queued === null) because(turn, 'last-message-again', { peer: sid, leader: message.leader });
  turn.effects.push({ type: 'send', to: sid, connection, message });
}

/** A connection closed or failed. The server reconnects when it has something to send, or when its wait ends. */
export function electionDisconnected(turn: Turn, event: Gone): void {
  const peer = turn.context.peers[event.peer];
  if (peer === undefined) return;
  if (event.type === 'dialFailed') change(turn, event.peer, { ...peer, dialling: false });
  else if (peer.connection === event.connection) change(turn, event.peer, { ...peer, connection: null });
}

const hangUp = (turn: Turn, connection: ConnectionId): void => {
  turn.effects.push({ type: 'hangUp', connection });
};
const change = (turn: Turn, sid: ProcessId, peer: ElectionPeer): void =>
  know(turn, { peers: { ...turn.context.peers, [sid]: peer } });
