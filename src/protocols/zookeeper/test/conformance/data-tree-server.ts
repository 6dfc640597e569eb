import { isRead } from '../../model/broadcast/requests';
import {
  applyTxn,
  type DataTree,
  type ReadRequest,
  read,
  type Stat,
  type Txn,
  type WriteRequest,
} from '../../model/data/data-tree';
import type { ErrorCode } from '../../model/data/errors';
import { emptyOutstanding, prepare } from '../../model/data/prepare-request';
import { hexZxid, nextZxid, type Zxid } from '../../model/zxid';

/** A minimal ensemble: only a tree, a log and the last zxid. It commits each write before the next one. */
export interface Server {
  readonly tree: DataTree;
  readonly zxid: Zxid;
  readonly log: readonly Txn[];
}

/** The reply to a client, without values that the tree also shows. */
export interface Reply {
  readonly err: ErrorCode | 'OK';
  readonly data?: string | null;
}

/** Serves a request. Only a write takes a new zxid. */
export function serve(server: Server, request: ReadRequest | WriteRequest): [Server, Reply] {
  if (!isRead(request)) return write({ ...server, zxid: nextZxid(server.zxid) }, request);
  const answer = read(server.tree, request);
  if (!answer.ok) return [server, { err: answer.error }];
  return [server, answer.type === 'getData' ? { err: 'OK', data: answer.data } : { err: 'OK' }];
}

/** Writes with the current zxid. */
export function write(server: Server, request: WriteRequest): [Server, Reply] {
  const { body, error } = prepare(server.tree, emptyOutstanding, request, server.zxid);
  const txn: Txn = { zxid: server.zxid, time: 0, body };
  return [{ ...server, tree: applyTxn(server.tree, txn), log: [...server.log, txn] }, { err: error ?? 'OK' }];
}

/** The Stat of a path as in the recordings, or the client's error. */
export function recordedStat(tree: DataTree, path: string): Record<string, unknown> | ErrorCode {
  const answer = read(tree, { type: 'exists', path });
  return answer.ok ? inRecordedForm(answer.stat) : answer.error;
}

// The recordings contain no times.
function inRecordedForm({
  czxid,
  mzxid,
  pzxid,
  ephemeralOwner,
  ctime,
  mtime,
  ...counters
}: Stat): Record<string, unknown> {
  const zxids = { czxid: hexZxid(czxid), mzxid: hexZxid(mzxid), pzxid: hexZxid(pzxid) };
  return { ...counters, ...zxids, ephemeralOwner: `0x${ephemeralOwner.toString(16)}` };
}
