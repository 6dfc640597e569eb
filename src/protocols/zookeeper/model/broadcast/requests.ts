import type { ProcessEvent } from '../../../../engine/kernel/protocol';
import { type DataTree, type ReadRequest, read, type WriteRequest } from '../data/data-tree';
import type { Transaction } from '../messages';
import type { ZooKeeper, ZooKeeperResult } from '../state';
import { because, know, reach, type Turn } from '../turn';
import { shortZxid } from '../zxid';

export type Asked = Extract<ProcessEvent<ZooKeeper>, { readonly kind: 'request' }>;

/** Reads never become transactions: every server answers them alone. */
export const isRead = (request: WriteRequest | ReadRequest): request is ReadRequest =>
  request.type === 'getData' || request.type === 'exists' || request.type === 'getChildren';

/** A server without a role closes the client's connection. The client does not learn the outcome. */
export function refuse(turn: Turn, { id }: Asked): void {
  because(turn, 'not-serving', { request: id });
  turn.effects.push({ type: 'abandon', request: id });
}

/** Answers a read from this server's tree, even if the tree is old (FinalRequestProcessor). */
export function answerRead(turn: Turn, { id }: Asked, request: ReadRequest): void {
  const { tree, lastProcessed } = turn.context;
  because(turn, 'read-locally', { request: id, lastZxid: shortZxid(lastProcessed) });
  const { error, value } = readIn(tree, request);
  turn.effects.push({ type: 'reply', request: id, result: { error, zxid: lastProcessed, value } });
}

/** What a client learns from a read of this tree. */
export function readIn(tree: DataTree, request: ReadRequest): Omit<ZooKeeperResult, 'zxid'> {
  const found = read(tree, request);
  if (!found.ok) return { error: found.error, value: null };
  const value = found.type === 'getData' ? found.data : found.type === 'exists' ? null : found.children.join(' ');
  return { error: null, value };
}

/** Remembers a client's write until this server applies its transaction. */
export const expectAnswer = (turn: Turn, { id }: Asked, request: WriteRequest): void =>
  know(turn, { pending: [...turn.context.pending, { id, request, error: null }] });

/** Answers the client whose write was just applied, if it is connected to this server. */
export function answerApplied(turn: Turn, txn: Transaction, before: DataTree): void {
  if (turn.hooks !== null) return turn.hooks.applied(turn, txn, before);
  const { pending, self } = turn.context;
  const { origin, body } = txn;
  if (origin === null || origin.server !== self || !pending.some(({ id }) => id === origin.request)) return;
  const error = body.type === 'error' ? body.error : null;
  const result: ZooKeeperResult = { error, zxid: txn.zxid, value: body.type === 'create' ? body.path : null };
  know(turn, { pending: pending.filter(({ id }) => id !== origin.request) });
  turn.effects.push({ type: 'reply', request: origin.request, result });
  reach(turn, 'answered', { request: origin.request, zxid: shortZxid(txn.zxid), error });
}

/**
 * Disconnects all clients that wait for an answer. They do not learn the outcome. An error would be wrong: the next
 * leader can still commit the write.
 */
export function abandonAll(turn: Turn): void {
  for (const { id } of turn.context.pending) turn.effects.push({ type: 'abandon', request: id });
  if (turn.context.pending.length > 0) know(turn, { pending: [] });
}
