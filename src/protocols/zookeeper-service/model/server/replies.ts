import { unreachable } from '../../../../engine/kernel/assert';
import { shortZxid, unsetZxid, type Zxid } from '../../../zookeeper/model/zxid';
import { type Answer, done, isWrite, pathOf, type Read, type Setting } from '../calls';
import { resultOf } from '../shell/output';
import { provedBy } from '../tree/acl';
import { answerTo } from '../tree/read';
import { trackedIn, untrack } from './tracker';
import {
  because,
  configOf,
  count,
  emit,
  forgetLink,
  type Link,
  linkAt,
  linksOf,
  oneSent,
  putLink,
  type Queued,
  reach,
  type ServerTurn,
  servingOf,
  type Traffic,
  tellClient,
} from './turn';
import { addLasting, addWatch, forgetWatches, removeWatches, setWatches } from './watches';

/** Closes a connection. Its client learns nothing about the calls that are still open. */
export function closeLink(turn: ServerTurn, { key, stream, queue }: Link): void {
  forgetLink(turn, key);
  forgetWatches(turn, key);
  if (stream !== null) emit(turn, { type: 'hangUp', connection: stream.connection });
  else for (const { request } of queue) emit(turn, { type: 'abandon', request });
}

/** Forgets a session that has ended, and closes its connection. */
export function endHere(turn: ServerTurn, session: string): void {
  untrack(turn, session);
  for (const link of linksOf(turn.context)) if (link.session === session) closeLink(turn, link);
}

/** Tells a client that it has a session on this server. */
export function openSession(turn: ServerTurn, link: Link, how: 'global' | 'local' | 'moved'): void {
  const { session, timeout, stream } = link;
  count(turn, { ...link, isOpen: true, queue: [] }, oneSent);
  const facts = { client: stream?.client ?? null, session, timeout };
  if (how === 'moved') reach(turn, 'sessionMoved', facts);
  else reach(turn, 'sessionOpened', { ...facts, kind: how });
  tellClient(turn, link, { type: 'SESSION', session, timeout, readOnly: servingOf(turn.context).mode === 'readOnly' });
}

/** Answers a call and takes it out of the queue. The header has the newest zxid of this server. */
export function reply(turn: ServerTurn, key: string, queued: Queued, answer: Answer): void {
  const link = linkAt(turn.context, key);
  if (link === undefined) return;
  const { xid, call, request } = queued;
  const zxid = call.type === 'auth' ? (0 as Zxid) : turn.context.lastProcessed;
  const queue = link.queue.filter((each) => each !== queued);
  count(turn, { ...link, queue }, (traffic) => answered(traffic, { ...queued, zxid, answeredAt: turn.now }));
  if (link.stream === null) {
    emit(turn, { type: 'reply', request, result: resultOf(call, answer, zxid) });
    closeLink(turn, { ...link, queue });
  } else
    tellClient(
      turn,
      link,
      call.type === 'ping' ? { type: 'PING', zxid: unsetZxid } : { type: 'REPLY', xid, zxid, answer },
    );
  if (answer.error === 'AUTHFAILED') closeLink(turn, { ...link, queue });
}

function answered({ received, sent, latency }: Traffic, last: NonNullable<Traffic['last']>): Traffic {
  const time = Math.round(last.answeredAt - last.at);
  const least = latency.count === 0 ? time : Math.min(latency.least, time);
  const most = Math.max(latency.most, time);
  return {
    received,
    sent: sent + 1,
    last,
    latency: { least, most, sum: latency.sum + time, count: latency.count + 1 },
  };
}

/** Answers the calls of a connection up to the first one that waits for the leader (CommitProcessor). */
export function answerReady(turn: ServerTurn, key: string): void {
  for (
    let next = linkAt(turn.context, key)?.queue[0];
    next?.isForwarded === false;
    next = linkAt(turn.context, key)?.queue[0]
  )
    answerHere(turn, key, next);
}

/** Answers a call from the tree of this server, even if that is behind (FinalRequestProcessor). */
export function answerHere(turn: ServerTurn, key: string, queued: Queued): void {
  const link = linkAt(turn.context, key);
  const { call } = queued;
  if (link === undefined) return;
  if (call.type !== 'ping')
    because(turn, 'call-answered', {
      call: call.type,
      path: pathOf(call),
      lastZxid: shortZxid(turn.context.lastProcessed),
    });
  reply(turn, key, queued, answerOf(turn, link, call));
  if (call.type === 'closeSession') endHere(turn, link.session ?? '');
}

function answerOf(turn: ServerTurn, link: Link, call: Queued['call']): Answer {
  const isReadOnly = servingOf(turn.context).mode === 'readOnly';
  // A local session owns no znodes, so its end is no transaction.
  if (call.type === 'closeSession') return done;
  // A write that was not forwarded has failed the early check of its permissions.
  if (isWrite(call)) return { error: isReadOnly ? 'NOTREADONLY' : 'NOAUTH' };
  if (trackedIn(turn.context, link.session)?.isClosing) return { error: 'SESSIONEXPIRED' };
  switch (call.type) {
    case 'sync':
      // On the leader it waits for nothing, and asks no quorum whether this server still leads.
      return isReadOnly ? { error: 'NOTREADONLY' } : { ...done, path: call.path };
    case 'addWatch':
    case 'removeWatches':
    case 'checkWatches':
    case 'setWatches':
    case 'auth':
      return change(turn, link, call);
    default:
      return readAndWatch(turn, link, call);
  }
}

function readAndWatch(turn: ServerTurn, { key, ids, session }: Link, read: Read): Answer {
  const answer = answerTo({ config: configOf(turn.context), tree: turn.context.tree, ids, session }, read);
  // Only `exists` can wait for a znode that is not there.
  const isSet = 'watch' in read && read.watch && (answer.error === null || read.type === 'exists');
  if (isSet) addWatch(turn, read.type === 'getChildren' ? 'children' : 'data', read.path, { link: key, mode: 'once' });
  return answer;
}

function change(turn: ServerTurn, link: Link, call: Setting): Answer {
  switch (call.type) {
    case 'addWatch':
      addLasting(turn, call.path, { link: link.key, mode: call.mode });
      return done;
    case 'removeWatches':
    case 'checkWatches':
      return removeWatches(turn, link.key, call) ? done : { error: 'NOWATCHER' };
    case 'setWatches':
      setWatches(turn, link.key, call);
      return done;
    case 'auth': {
      // A wrong password is no error. It proves an id that no list contains.
      const proved = provedBy(configOf(turn.context), call.scheme, call.secret);
      const isNew = (identity: Link['ids'][number]): boolean => !link.ids.some(({ id }) => id === identity.id);
      putLink(turn, { ...link, ids: [...link.ids, ...(proved ?? []).filter(isNew)] });
      return proved === null ? { error: 'AUTHFAILED' } : done;
    }
    default:
      return unreachable(call);
  }
}
