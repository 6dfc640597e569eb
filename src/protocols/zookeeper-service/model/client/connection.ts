import { type ConnectionId, milliseconds, type ProcessId } from '../../../../engine/kernel/ids';
import { seeded } from '../../../../engine/kernel/random';
import { know, reach, startTimer, stopTimer } from '../../../shared/turn';
import type { ErrorCode } from '../../../zookeeper/model/data/errors';
import { noZxid, shortZxid, unsetZxid, type Zxid } from '../../../zookeeper/model/zxid';
import { type Answer, done, isWrite } from '../calls';
import { runProgram } from '../recipes/run';
import { obeys } from '../rules';
import type { Arrived, ClientOptions } from '../state';
import { changeState, queueEvent } from './events';
import { rebalanced, shuffled } from './hosts';
import { answerJob, awaitPing, packetsOf, readTimeout, send, transmit } from './jobs';
import { answerWithout, withoutChroot } from './paths';
import { because, type ClientContext, type ClientTurn, hasEnded, isConnected, type Packet } from './state';
import { dropWatches, keepWatch, materialize, noWatches, watchesAgain } from './watches';

/** What a new `ZooKeeper` object knows. */
export const newHandle = ({ servers, timeout }: Pick<ClientOptions, 'servers' | 'timeout'>) =>
  ({
    ...{
      hosts: servers,
      tried: -1,
      worked: -1,
      server: null,
      connection: null,
      session: null,
      hasPassword: true,
      timeout,
      lastZxid: noZxid,
    },
    ...({
      reached: 'nothing',
      state: 'Disconnected',
      outgoing: [],
      pending: [],
      watches: noWatches,
      secrets: [],
    } as const),
    ...{ heard: null, wish: null, probe: { pause: 0, count: 0 } },
  }) satisfies Partial<ClientContext>;

/** The longest random pause before an attempt, and the pause after a whole round of servers, in milliseconds. */
const [jitter, spinDelay] = [1000, 1000];

/** The random pause keeps the clients of a dead server from all arriving at the next one together (SendThread.startConnect). */
export function waitToConnect(turn: ClientTurn): void {
  const { hosts, tried, worked, nextAttempt } = turn.context;
  // The last microseconds are random, so that the seed decides how the client shuffles its servers.
  if (nextAttempt !== null) return startTimer(turn, 'reconnect', nextAttempt.after, nextAttempt.after + 0.5);
  const pause = (tried + 1) % hosts.length === worked ? spinDelay : 0;
  startTimer(turn, 'reconnect', pause, pause + jitter - 1);
}

/** In milliseconds. The Java client has no such limit, so with a tiny timeout it never gets the longer one from a server. */
const shortestAttempt = 100;

/** Tries the next server. The list is shuffled once, so that clients spread over the servers (StaticHostProvider). */
export function dial(turn: ClientTurn, { now }: { readonly now: number }): void {
  const { options, tried: before, worked, nextAttempt, timeout } = turn.context;
  const hosts =
    before === -1 && options.shuffle
      ? shuffled(turn.context.hosts, seeded(0, `${options.id} ${now}`))
      : turn.context.hosts;
  const server = nextAttempt?.server ?? hosts[(before + 1) % hosts.length];
  if (server === undefined) return;
  const tried = hosts.includes(server) ? hosts.indexOf(server) : Math.max(0, before);
  know(turn, { hosts, tried, server, worked: Math.max(0, worked), nextAttempt: null });
  because(turn, 'server-chosen', { server, hosts });
  // It must be able to try every server within one timeout.
  const limit = Math.max(shortestAttempt, Math.floor(timeout / hosts.length));
  turn.effects.push({ type: 'dial', to: server, channel: 'client', timeout: milliseconds(limit + 1) });
  startTimer(turn, 'connectTimeout', limit);
}

/** A new list of servers, such as after a reconfiguration. The session stays, even if the client moves. */
export function updateServerList(turn: ClientTurn, servers: readonly ProcessId[], now: number): void {
  const { options, hosts: before, server: current } = turn.context;
  const seed = (purpose: string) => seeded(0, `${purpose} ${options.id} ${now}`);
  const after = options.shuffle ? shuffled(servers, seed('order')) : servers;
  const order = rebalanced({ before, after, current }, seed('move'));
  const tried = order === null && current !== null ? after.indexOf(current) : after.length - 1;
  know(turn, { hosts: order ?? after, tried, worked: tried });
  if (order !== null && !hasEnded(turn.context)) know(turn, { wish: { type: 'reconnect', server: null } });
}

/** Asks for a new session, or to continue its own (ClientCnxn.primeConnection). */
export function askForSession(turn: ClientTurn, { connection }: { readonly connection: ConnectionId }): void {
  const { lastZxid, timeout, session, hasPassword, reached, options } = turn.context;
  know(turn, { connection });
  send(turn, {
    type: 'CONNECT',
    lastZxid,
    timeout,
    session: reached === 'readOnly' ? null : session,
    readOnly: options.readOnly,
    ...(!hasPassword && { hasWrongPassword: true }),
  });
}

/** SESSION: the new server knows neither the ids nor the watches of this client, so these go first. */
export function begin(turn: ClientTurn, { from, message: { session, timeout, readOnly } }: Arrived<'SESSION'>): void {
  const { tried, secrets, outgoing, reached } = turn.context;
  const isNew = session !== turn.context.session;
  stopTimer(turn, 'connectTimeout');
  know(turn, {
    session,
    timeout,
    worked: tried,
    outgoing: [],
    reached: readOnly && reached !== 'readWrite' ? 'readOnly' : 'readWrite',
  });
  reach(turn, 'connected', { server: from, session, timeout, kind: readOnly ? 'readOnly' : isNew ? 'new' : 'again' });
  const watches = obeys(turn.context, 'watches-set-again') ? watchesAgain(turn.context) : null;
  if (watches !== null) because(turn, 'watches-set-again', { lastZxid: shortZxid(turn.context.lastZxid) });
  const own = packetsOf(turn, [...secrets, ...(watches === null ? [] : [watches])], null);
  transmit(turn, [...own.map((packet, i) => ({ ...packet, xid: -4 - i })), ...outgoing]);
  changeState(turn, readOnly ? 'ConnectedReadOnly' : 'SyncConnected');
  hear(turn);
}

export const hear = (turn: ClientTurn): void => startTimer(turn, 'readTimeout', readTimeout(turn.context));

export function ping(turn: ClientTurn): void {
  send(turn, { type: 'PING', zxid: unsetZxid });
  awaitPing(turn);
}

/** REPLY. Only replies advance the last zxid. Pings and events do not. */
export function takeReply(turn: ClientTurn, { message: { xid, zxid, answer } }: Arrived<'REPLY'>): void {
  const { pending, lastZxid } = turn.context;
  const index = pending.findIndex((each) => each.xid === xid);
  const packet = pending[index];
  hear(turn);
  if (packet === undefined) return;
  know(turn, { pending: pending.toSpliced(index, 1), lastZxid: zxid > 0 ? zxid : lastZxid });
  conclude(turn, packet, answer, zxid);
}

function conclude(turn: ClientTurn, { call, job }: Packet, answer: Answer, zxid: Zxid | null): void {
  const { options, secrets, wish } = turn.context;
  if (zxid !== null) keepWatch(turn, call, answer, zxid);
  if (call.type === 'auth' && job !== null && answer.error === null) know(turn, { secrets: [...secrets, call] });
  if (call.type === 'auth' && answer.error === 'AUTHFAILED' && zxid !== null)
    know(turn, { wish: { type: 'authFailed' } });
  // Even without an answer the client is closed. Its session then expires.
  if (call.type === 'closeSession' && wish === null && !hasEnded(turn.context))
    know(turn, { wish: { type: 'closed' } });
  const own = call.type === 'removeWatches' ? removed(turn, call, answer, job) : answer;
  answerJob(turn, job, answerWithout(options.chroot, call, own), zxid);
}

/** The server does not tell the watcher that its watch is gone. The client does. */
function removed(
  turn: ClientTurn,
  call: Extract<Packet['call'], { readonly of: unknown }>,
  answer: Answer,
  id: number | null,
): Answer {
  const { options, state, jobs } = turn.context;
  const command = jobs.find((job) => job.id === id)?.command;
  if (answer.error !== null && !(command?.type === 'call' && command.isLocal)) return answer;
  const types = dropWatches(turn, call.path, call.of);
  if (options.raw) return answer;
  for (const type of types)
    queueEvent(turn, { type, state, path: withoutChroot(options.chroot, call.path), zxid: unsetZxid });
  return types.length === 0 ? { error: 'NOWATCHER' } : done;
}

/** EVENT. It says what has happened and where, but does not contain the new data. */
export function takeEvent(turn: ClientTurn, { message: { event, path, zxid } }: Arrived<'EVENT'>): void {
  const { options } = turn.context;
  hear(turn);
  if (materialize(turn, event, path) || options.raw)
    queueEvent(turn, { type: event, state: 'SyncConnected', path: withoutChroot(options.chroot, path), zxid });
}

function hangUp(turn: ClientTurn): void {
  const { connection } = turn.context;
  if (connection !== null) turn.effects.push({ type: 'hangUp', connection });
  for (const timer of ['connectTimeout', 'readTimeout', 'ping', 'probe', 'reconnect'] as const) stopTimer(turn, timer);
  know(turn, { connection: null });
}

/** Ends every open call. The client never sends one again, because it cannot know whether the server has executed it. */
function failCalls(turn: ClientTurn, error: ErrorCode): void {
  const { pending, outgoing } = turn.context;
  const writes = pending.filter(({ call }) => isWrite(call)).length;
  if (writes > 0) because(turn, 'outcome-unknown', { count: writes });
  know(turn, { pending: [], outgoing: [] });
  for (const packet of pending) conclude(turn, packet, { error: 'CONNECTIONLOSS' }, null);
  for (const packet of outgoing) conclude(turn, packet, { error }, null);
}

/** The connection is lost, or an attempt has failed (SendThread.cleanup). */
export function giveUp(turn: ClientTurn, { type }: { readonly type: string }): void {
  const { server, reached } = turn.context;
  const isSilent = type === 'readTimeout' || type === 'connectTimeout';
  if (isSilent) because(turn, 'server-silent', { server, kind: type });
  if (isConnected(turn.context))
    reach(turn, 'disconnected', { server, reason: isSilent ? 'silent' : type === 'disconnected' ? 'closed' : 'moves' });
  hangUp(turn);
  changeState(turn, 'Disconnected');
  // An application waits for its first connection before it makes a call.
  if (reached !== 'nothing') failCalls(turn, 'CONNECTIONLOSS');
}

/** The session is over for this client. Its watches are gone, and it never reconnects. */
export const ending =
  (state: 'Closed' | 'Expired' | 'AuthFailed') =>
  (turn: ClientTurn): void => {
    const { server, session } = turn.context;
    if (state !== 'Closed') reach(turn, state === 'Expired' ? 'expired' : 'authFailed', { server, session });
    hangUp(turn);
    know(turn, { wish: null, watches: noWatches, ...(state === 'Expired' && { timeout: 0 }) });
    changeState(turn, state);
    failCalls(turn, state === 'AuthFailed' ? 'AUTHFAILED' : 'SESSIONEXPIRED');
  };

/** `connect` or `reconnect`. */
export function startOver(turn: ClientTurn): void {
  const { wish, options } = turn.context;
  if (wish?.type === 'reconnect') {
    giveUp(turn, wish);
    know(turn, { nextAttempt: { after: 0, server: wish.server }, ...(turn.context.wish === wish && { wish: null }) });
  }
  if (wish?.type !== 'connect') return;
  // Like zkCli, it first closes the session that it has.
  if (isConnected(turn.context)) transmit(turn, packetsOf(turn, [{ type: 'closeSession' }], null));
  if (turn.context.reached !== 'nothing' && !hasEnded(turn.context)) {
    ending('Closed')(turn);
    // A recipe must learn that it has lost its session, or it would keep a lock without a znode.
    runProgram(turn);
  }
  const { outgoing } = turn.context;
  hangUp(turn);
  const handle = newHandle({ ...options, servers: wish.servers ?? options.servers });
  know(turn, { ...handle, outgoing, session: wish.session, nextAttempt: { after: 0, server: null } });
  if (wish.hasWrongPassword) know(turn, { hasPassword: false });
}

/** The first and the longest pause between two questions whether a server can write, in milliseconds (ClientCnxn.pingRwServer). */
const probePauses = [100, 60_000] as const;

export function startProbing(turn: ClientTurn): void {
  know(turn, { probe: { pause: probePauses[0], count: 0 } });
  startTimer(turn, 'probe', probePauses[0]);
}

export function probe(turn: ClientTurn): void {
  const { hosts, server, probe: last } = turn.context;
  const others = hosts.filter((host) => host !== server);
  const to = others[last.count % others.length];
  if (to === undefined) return;
  const pause = Math.min(2 * last.pause, probePauses[1]);
  know(turn, { probe: { pause, count: last.count + 1 } });
  turn.effects.push({ type: 'dial', to, channel: 'client', timeout: milliseconds(1000) });
  startTimer(turn, 'probe', pause);
}
