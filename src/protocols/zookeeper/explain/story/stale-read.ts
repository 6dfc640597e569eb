import type { ClientRequest, World } from '../../../../engine/kernel/world';
import { answeredBefore, isAnswered } from '../../../shared/receipts/stale-read';
import { isRead } from '../../model/broadcast/requests';
import type { ReadRequest, WriteRequest } from '../../model/data/data-tree';
import { parentPath, znodeName } from '../../model/data/znode-path';
import type { ZooKeeper, ZooKeeperResult } from '../../model/state';

type Change = Exclude<WriteRequest, { readonly type: 'createSession' }>;

/** Whether a read contradicts a write that was confirmed before it began, and that its server had not applied. */
export function isStale(world: World<ZooKeeper>, asked: ClientRequest<ZooKeeper>): boolean {
  const { request: read } = asked;
  if (!isRead(read) || !isAnswered(asked)) return false;
  const { result } = asked.outcome;
  const missed = answeredBefore(world, asked)
    .filter(({ outcome }) => outcome.result.error === null && outcome.result.zxid > result.zxid)
    .toSorted((a, b) => a.outcome.result.zxid - b.outcome.result.zxid)
    .flatMap(({ request }) => (isRead(request) || request.type === 'createSession' ? [] : request));
  // A later write can undo an earlier one.
  const newest = new Map(missed.map((write) => [write.path, write]));
  return [...newest.values()].some((write) => contradicts(write, read, result));
}

function contradicts(write: Change, { type, path }: ReadRequest, { error, value }: ZooKeeperResult): boolean {
  const exists = write.type !== 'delete';
  if (write.path === path)
    return exists !== (error === null) || (type === 'getData' && 'data' in write && write.data !== value);
  if (type !== 'getChildren' || parentPath(write.path) !== path) return false;
  return exists !== ` ${value ?? ''} `.includes(` ${znodeName(write.path)} `);
}
