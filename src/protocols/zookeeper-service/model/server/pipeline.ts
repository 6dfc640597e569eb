import type { ProcessId, RequestId } from '../../../../engine/kernel/ids';
import { propose } from '../../../zookeeper/model/broadcast/leader';
import { applyTxn, type DataTree, type TxnBody, utf8Length } from '../../../zookeeper/model/data/data-tree';
import type { ErrorCode } from '../../../zookeeper/model/data/errors';
import { leaderOf } from '../../../zookeeper/model/leader-role';
import { learnerOf } from '../../../zookeeper/model/learner-role';
import { noZxid, shortZxid, unsetZxid, type Zxid } from '../../../zookeeper/model/zxid';
import { type Call, createsEphemeral, isWrite, pathOf, type Write } from '../calls';
import { obeys } from '../rules';
import { type Arrived, type Asker, noRequest, type ServicePacket } from '../state';
import { errorIn, prepare, refusal } from '../tree/prepare';
import { ephemeralsOf } from '../tree/walk';
import { prepareReconfig } from './reconfig';
import { answerHere, answerReady, closeLink, endHere } from './replies';
import { putTracked, sessionError, touch, track, trackedIn, untrack } from './tracker';
import {
  because,
  configOf,
  count,
  emit,
  type Link,
  leads,
  linkAt,
  oneReceived,
  putLink,
  type Queued,
  reach,
  type ServerTurn,
  serve,
  servingOf,
  tellLeader,
} from './turn';

type Incoming = Pick<Queued, 'xid' | 'call' | 'request'>;

/** CALL or PING from a client. Each one keeps its session alive. */
export function takeCall(turn: ServerTurn, { connection, message }: Arrived<'CALL' | 'PING'>): void {
  const link = linkAt(turn.context, connection);
  if (link?.session == null) return;
  const incoming: Incoming =
    message.type === 'CALL' ? message : { xid: -2, call: { type: 'ping' }, request: noRequest };
  const [size, limit] = [sizeOf(incoming.call), configOf(turn.context).maxBuffer];
  if (size > limit) {
    because(turn, 'packet-too-large', { size, limit });
    return closeLink(turn, link);
  }
  touch(turn, link.session);
  submit(turn, count(turn, link, oneReceived), incoming);
}

/** The length of a packet in bytes: a header, then each text after its length, and each number. */
function sizeOf(call: Call): number {
  const text = (value: string | null): number => 4 + utf8Length(value ?? '');
  if ('parts' in call) return call.parts.reduce((size, part) => size + sizeOf(part) + 1, 17);
  const acl = 'acl' in call ? call.acl.reduce((size, { scheme, id }) => size + 4 + text(scheme) + text(id), 4) : 0;
  return 8 + text(pathOf(call)) + ('data' in call ? text(call.data) : 0) + acl + 4;
}

/**
 * Queues a call behind the others of its connection. A write goes to the leader at once, and stays in the queue until its commit
 * (FollowerRequestProcessor, CommitProcessor). So the reads behind it see it.
 */
export function submit(turn: ServerTurn, link: Link, { xid, call, request }: Incoming): void {
  const isLocal = trackedIn(turn.context, link.session)?.isLocal === true;
  const isForwarded = needsLeader(turn, link, call);
  const queued: Queued = { xid, call, request, at: turn.now, isForwarded };
  putLink(turn, { ...link, queue: [...link.queue, queued] });
  if (isForwarded && (isWrite(call) || call.type === 'sync')) {
    const error = isLocal && createsEphemeral(call) ? upgrade(turn, link) : null;
    const asker = askerFor(turn, call, { link, xid, request });
    return forward(turn, { type: 'REQUEST', zxid: unsetZxid, call, asker, ids: link.ids, error });
  }
  // The server handles `auth` as soon as it reads it, so that the calls after it already have the new id.
  if (call.type === 'auth' || !obeys(turn.context, 'reads-wait-for-writes')) return answerHere(turn, link.key, queued);
  if (link.queue.length > 0 && call.type !== 'ping') because(turn, 'reads-wait-for-writes', { call: call.type });
  answerReady(turn, link.key);
}

function needsLeader(turn: ServerTurn, { ids, session }: Link, call: Call): boolean {
  const { context } = turn;
  if (servingOf(context).mode === 'readOnly') return false;
  if (!isWrite(call)) return call.type === 'sync' && !leads(turn);
  if (call.type === 'closeSession') return trackedIn(context, session)?.isLocal !== true;
  const config = configOf(context);
  if (!config.features.enableEagerACLCheck || !('path' in call)) return true;
  return errorIn(prepare({ config, tree: context.tree, ids, session, sessionError: null }, call)) !== 'NOAUTH';
}

interface Source {
  readonly link: Pick<Link, 'session' | 'stream'> & { readonly key: string | null };
  readonly xid: number;
  readonly request: RequestId;
}

const askerFor = ({ context }: ServerTurn, { type }: Request['call'], { link, xid, request }: Source): Asker => ({
  ...{ server: context.self, request, session: link.session, client: link.stream?.client ?? null },
  ...{ link: link.key, xid, call: type },
});

/** A write that the server asks for itself. Nobody waits for its answer. */
export function writeOwn(turn: ServerTurn, call: Write, session: string | null): void {
  const asker = askerFor(turn, call, { link: { session, stream: null, key: null }, xid: 0, request: noRequest });
  forward(turn, { type: 'REQUEST', zxid: unsetZxid, call, asker, ids: [], error: null });
}

/** The other servers must know the owner of an ephemeral znode, so a local session first becomes a global one. */
function upgrade(turn: ServerTurn, { session, timeout, queue }: Link): ErrorCode | null {
  // That end is no transaction, so a global session would stay forever.
  if (queue.some(({ call }) => call.type === 'closeSession')) return 'SESSIONEXPIRED';
  if (session === null || !configOf(turn.context).features.localSessionsUpgradingEnabled)
    return 'EPHEMERALONLOCALSESSION';
  because(turn, 'session-upgraded', { session });
  untrack(turn, session);
  writeOwn(turn, { type: 'createSession', timeout }, session);
  return null;
}

type Request = Extract<ServicePacket, { readonly type: 'REQUEST' }>;

function forward(turn: ServerTurn, request: Request): void {
  if (leads(turn)) return order(turn, request);
  because(turn, 'call-forwarded', { call: request.call.type, leader: learnerOf(turn.context).leader });
  tellLeader(turn, request);
}

/** The leader gives a write the next zxid and proposes it (PrepRequestProcessor, ProposalRequestProcessor). */
export function order(turn: ServerTurn, request: Request): void {
  const { call, asker } = request;
  if (call.type === 'sync') return startSync(turn, asker);
  const time = Math.floor(turn.now);
  propose(
    turn,
    (zxid) => {
      const tree = servingOf(turn.context).ahead ?? turn.context.tree;
      const body = bodyOf(
        turn,
        { ...request, call },
        obeys(turn.context, 'checks-open-changes') ? tree : turn.context.tree,
        zxid,
      );
      serve(turn, { ahead: applyTxn(tree, { zxid, time, body }) });
      return { body, error: errorIn(body), outstanding: leaderOf(turn.context).changes };
    },
    asker,
    time,
  );
}

function bodyOf(turn: ServerTurn, request: Request & { readonly call: Write }, tree: DataTree, zxid: Zxid): TxnBody {
  const { call, ids } = request;
  const { session, server } = request.asker;
  if (call.type === 'createSession') {
    if (session !== null) track(turn, session, { timeout: call.timeout, owner: server, isLocal: false });
    return session === null ? { type: 'createSession' } : { type: 'createSession', session, timeout: call.timeout };
  }
  if (call.type === 'closeSession') return closing(turn, session ?? '', tree);
  const error = request.error ?? checkSession(turn, session, server, createsEphemeral(call));
  const checking = { config: configOf(turn.context), tree, ids, session, sessionError: error };
  if (call.type === 'reconfig') return prepareReconfig(turn, checking, call, zxid);
  return call.type === 'multi' && call.parts.length === 0 && error !== null ? refusal(error) : prepare(checking, call);
}

function checkSession(
  turn: ServerTurn,
  session: string | null,
  server: ProcessId,
  mustBeGlobal: boolean,
): ErrorCode | null {
  const tracked = trackedIn(turn.context, session);
  if (session === null) return null;
  if (tracked === undefined && mustBeGlobal) return 'SESSIONEXPIRED';
  if (tracked?.owner === null) putTracked(turn, session, { ...tracked, owner: server });
  const error = sessionError(turn.context, session, server);
  if (error !== null)
    because(turn, error === 'SESSIONMOVED' ? 'only-owner-writes' : 'closing-session-refuses', { session });
  return error;
}

/** One transaction ends a session and deletes its znodes, including those whose creation is not committed yet. */
function closing(turn: ServerTurn, session: string, tree: DataTree): TxnBody {
  const tracked = trackedIn(turn.context, session);
  if (tracked !== undefined) putTracked(turn, session, { ...tracked, isClosing: true });
  const paths = obeys(turn.context, 'close-deletes-ephemerals') ? ephemeralsOf(tree, session) : [];
  because(turn, 'close-deletes-ephemerals', { session, count: paths.length });
  return { type: 'closeSession', session, parts: paths.map((path) => ({ type: 'delete', path })) };
}

/** Nobody has heard from a session in time (SessionTrackerImpl.run). */
export function expire(turn: ServerTurn, { timer }: { readonly timer: string }): void {
  const session = timer.slice('session.'.length);
  const tracked = trackedIn(turn.context, session);
  if (tracked === undefined || tracked.isClosing) return;
  const facts = { session, timeout: tracked.timeout, silence: Math.round(turn.now - tracked.heardAt) };
  because(turn, 'session-silent', facts);
  reach(turn, 'sessionExpired', facts);
  if (tracked.isLocal) endHere(turn, session);
  else writeOwn(turn, { type: 'closeSession' }, session);
}

/** The answer follows the COMMIT of every earlier proposal on the same stream. So the learner has applied them all (Leader.processSync). */
function startSync(turn: ServerTurn, asker: Asker): void {
  const { outstanding, lastProposed } = leaderOf(turn.context);
  because(turn, 'sync-waits', { count: outstanding.length, zxid: shortZxid(lastProposed) });
  if (outstanding.length === 0) sendSync(turn, asker);
  else serve(turn, { syncs: [...servingOf(turn.context).syncs, { after: lastProposed, asker }] });
}

export function sendSync(turn: ServerTurn, asker: Asker): void {
  const connection = leaderOf(turn.context).learners[asker.server]?.connection;
  if (connection !== undefined)
    emit(turn, { type: 'send', to: asker.server, connection, message: { type: 'SYNC', zxid: noZxid, asker } });
}
