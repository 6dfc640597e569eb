import type { ConnectionId, ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { hear } from '../../../zookeeper/model/leader-role';
import { hearLeader } from '../../../zookeeper/model/learner-role';
import type { Arrival } from '../../../zookeeper/model/messages';
import { shortZxid } from '../../../zookeeper/model/zxid';
import { obeys } from '../rules';
import { type Arrived, noRequest } from '../state';
import { answerWord } from './four-letter-words';
import { submit } from './pipeline';
import { closeLink, openSession } from './replies';
import { newSession, track, trackedIn } from './tracker';
import {
  because,
  configOf,
  count,
  emit,
  type Link,
  leads,
  linkAt,
  linksOf,
  noTraffic,
  oneReceived,
  putLink,
  reach,
  type ServerTurn,
  servingOf,
  tellClient,
  tellLeader,
} from './turn';

interface Connection {
  readonly peer: ProcessId;
  readonly connection: ConnectionId;
}

export const newLink = ({ now }: ServerTurn, key: string): Link => ({
  ...{ key, stream: null, session: null, timeout: 0, isOpen: false, openedAt: now },
  ...{ ids: [], queue: [], traffic: noTraffic, hasWatched: false },
});

/** A server accepts connections from its start on, even while it cannot serve them (NIOServerCnxnFactory.doAccept). */
export function acceptClient(turn: ServerTurn, { peer, connection }: Connection): void {
  const { clients, maxClientCnxns } = configOf(turn.context);
  const { ip = '', certificate = null } = clients.find(({ id }) => id === peer) ?? {};
  const ids = [{ scheme: 'ip', id: ip }, ...(certificate === null ? [] : [{ scheme: 'x509', id: certificate }])];
  const link = { ...newLink(turn, String(connection)), stream: { client: peer, connection }, ids };
  const fromThere = linksOf(turn.context).filter((other) => other.ids[0]?.id === ip);
  if (maxClientCnxns > 0 && fromThere.length >= maxClientCnxns) refuse(turn, link, 'tooMany');
  else putLink(turn, link);
}

/** The session stays. Only its timeout can end it now. */
export function clientGone(turn: ServerTurn, { connection }: Connection): void {
  const link = linkAt(turn.context, connection);
  if (link !== undefined) closeLink(turn, link);
}

function refuse(turn: ServerTurn, link: Link, reason: string, more: Facts = {}): void {
  const facts = { client: link.stream?.client ?? null, reason, ...more };
  because(turn, reason === 'behind' ? 'refuses-newer-client' : 'connection-refused', facts);
  reach(turn, 'clientRefused', facts);
  closeLink(turn, link);
}

/** CONNECT: opens a session, or continues one (ZooKeeperServer.processConnectRequest). */
export function connect(turn: ServerTurn, { connection, message }: Arrived<'CONNECT'>): void {
  const found = linkAt(turn.context, connection);
  if (found === undefined) return;
  const { lastProcessed, self } = turn.context;
  const { features, minSessionTimeout, maxSessionTimeout } = configOf(turn.context);
  const { mode } = servingOf(turn.context);
  if (mode === 'none') return refuse(turn, found, 'notServing');
  if (leads(turn) && !features.leaderServes) return refuse(turn, found, 'leads');
  if (mode === 'readOnly' && !message.readOnly) return refuse(turn, found, 'readOnly');
  // The client would see the past here, so it must try another server.
  if (message.lastZxid > lastProcessed && obeys(turn.context, 'refuses-newer-client'))
    return refuse(turn, found, 'behind', { seen: shortZxid(message.lastZxid), lastZxid: shortZxid(lastProcessed) });
  const isLocal =
    message.session === null ? features.localSessionsEnabled : trackedIn(turn.context, message.session)?.isLocal;
  // Only a quorum can open or check a global session.
  if (mode === 'readOnly' && !isLocal) return refuse(turn, found, 'noQuorum');
  const timeout = Math.min(Math.max(message.timeout, minSessionTimeout), maxSessionTimeout);
  because(turn, 'timeout-negotiated', { asked: message.timeout, timeout });
  const session = message.session ?? newSession(turn);
  closeLinksOf(turn, session);
  const link = count(turn, { ...found, session, timeout }, oneReceived);
  // A wrong password gets the same answer as an expired session, and the session goes on.
  if (message.hasWrongPassword) finishMove(turn, link, false);
  else if (isLocal) {
    track(turn, session, { timeout, owner: self, isLocal });
    openSession(turn, link, message.session === null ? 'local' : 'moved');
  } else if (message.session === null)
    submit(turn, link, { xid: 0, call: { type: 'createSession', timeout }, request: noRequest });
  else if (leads(turn)) finishMove(turn, link, revalidated(turn, session, timeout, self));
  else tellLeader(turn, { type: 'REVALIDATE', session, timeout, isValid: null });
}

function closeLinksOf(turn: ServerTurn, session: string): void {
  for (const link of linksOf(turn.context)) if (link.session === session) closeLink(turn, link);
}

/** Whether a session is still alive. If so, it may write only through this server from now on (Leader.revalidateSession). */
function revalidated(turn: ServerTurn, session: string, timeout: number, owner: ProcessId): boolean {
  const tracked = trackedIn(turn.context, session);
  const isValid = tracked !== undefined && !tracked.isClosing && !tracked.isLocal;
  if (isValid) track(turn, session, { timeout, owner, isLocal: false });
  return isValid;
}

/** REVALIDATE at the leader. */
export function revalidate(turn: ServerTurn, arrived: Arrived<'REVALIDATE'>): void {
  const { from, connection, message } = arrived;
  hearLearner(turn, arrived);
  const isValid = revalidated(turn, message.session, message.timeout, from);
  if (isValid) closeLinksOf(turn, message.session);
  emit(turn, { type: 'send', to: from, connection, message: { ...message, isValid } });
}

/** Any packet shows the leader that a learner is alive. */
export const hearLearner = (turn: ServerTurn, { from, connection }: Omit<Arrived<'PING'>, 'message'>): void =>
  hear(turn, { from, connection } as Arrival<'PING'>);

/** REVALIDATE at a learner: the leader's answer. */
export function takeRevalidation(turn: ServerTurn, { message: { session, isValid } }: Arrived<'REVALIDATE'>): void {
  hearLeader(turn);
  const link = linksOf(turn.context).find((each) => each.session === session && !each.isOpen);
  if (link !== undefined) finishMove(turn, link, isValid === true);
}

/** Only here can a client learn that its session has expired (ZooKeeperServer.finishSessionInit). */
function finishMove(turn: ServerTurn, link: Link, isValid: boolean): void {
  if (isValid) return openSession(turn, link, 'moved');
  because(turn, 'session-unknown', { client: link.stream?.client ?? null });
  tellClient(turn, link, { type: 'SESSION', session: null, timeout: 0, readOnly: false });
  closeLink(turn, link);
}

/** A client of a read-only server asks whether this one can write. */
export function answerProbe(turn: ServerTurn, { connection }: Arrived<'ISRO'>): void {
  const link = linkAt(turn.context, connection);
  if (link === undefined) return;
  tellClient(turn, link, { type: 'ISRO', answer: answerWord(turn, 'isro') });
  closeLink(turn, link);
}
