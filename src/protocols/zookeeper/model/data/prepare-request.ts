import { unreachable } from '../../../../engine/kernel/assert';
import {
  emptyMap,
  mapDelete,
  mapEntries,
  mapGet,
  mapSet,
  mapSize,
  type PersistentMap,
} from '../../../../engine/kernel/persistent-map';
import type { Zxid } from '../zxid';
import {
  type Acl,
  type DataNode,
  type DataTree,
  findNode,
  openAcl,
  type TxnBody,
  type WriteRequest,
} from './data-tree';
import type { ErrorCode } from './errors';
import { hasParentPath, isSpecialPath, parentPath, pathProblem } from './znode-path';

/**
 * The changes that the leader has proposed but not yet applied. It checks the next request as if they were already in
 * its tree (outstandingChanges and outstandingChangesForPath of ZooKeeperServer). Otherwise two open requests could
 * both create the same znode.
 */
export interface Outstanding {
  /** The newest change of each path. */
  readonly byPath: PersistentMap<ChangeRecord>;
  /** The changes of each transaction. The keys are texts that sort like the zxids. */
  readonly byZxid: PersistentMap<readonly ChangeRecord[]>;
}

/** The change of one znode by one transaction. `node` is null if the transaction deletes it. */
export interface ChangeRecord {
  readonly zxid: Zxid;
  readonly path: string;
  readonly node: SpeculativeNode | null;
}

/** The part of a znode that the checks need. */
interface SpeculativeNode {
  readonly version: number;
  readonly cversion: number;
  readonly childCount: number;
  readonly acl: Acl;
}

export const emptyOutstanding: Outstanding = { byPath: emptyMap(), byZxid: emptyMap() };

/** The result of a request: its transaction and the new open changes. If the request failed, `error` says why. */
export interface Prepared {
  readonly body: TxnBody;
  readonly outstanding: Outstanding;
  readonly error: ErrorCode | null;
}

/**
 * Checks a write and turns it into a transaction (PrepRequestProcessor). A refused request becomes a transaction too,
 * because it has taken a zxid. The checks run in ZooKeeper's order, because the client gets the first error.
 */
export function prepare(tree: DataTree, outstanding: Outstanding, request: WriteRequest, zxid: Zxid): Prepared {
  const context: Context = { tree, outstanding, zxid };
  switch (request.type) {
    case 'create':
      return prepareCreate(context, request);
    case 'delete':
      return prepareDelete(context, request);
    case 'setData':
      return prepareSetData(context, request);
    case 'createSession':
      return { body: { type: 'createSession' }, outstanding, error: null };
    default:
      return unreachable(request);
  }
}

type Context = { readonly tree: DataTree; readonly outstanding: Outstanding; readonly zxid: Zxid };
type Request<T extends WriteRequest['type']> = Extract<WriteRequest, { readonly type: T }>;

// pRequest2TxnCreate. It checks the parent before the whole path: `/x//y` is NONODE if `/x/` does not exist.
function prepareCreate(context: Context, { path, data }: Request<'create'>): Prepared {
  if (!hasParentPath(path)) return refused(context, 'BADARGUMENTS');
  const parent = expectedNode(context, parentPath(path));
  if (parent === null) return refused(context, 'NONODE');
  if (!mayChange(parent.acl)) return refused(context, 'NOAUTH');
  if (pathProblem(path) !== null) return refused(context, 'BADARGUMENTS');
  if (expectedNode(context, path) !== null) return refused(context, 'NODEEXISTS');
  const parentCversion = (parent.cversion + 1) | 0;
  return accepted(context, { type: 'create', path, data, parentCversion }, [
    { path: parentPath(path), node: { ...parent, cversion: parentCversion, childCount: parent.childCount + 1 } },
    { path, node: { version: 0, cversion: 0, childCount: 0, acl: openAcl } },
  ]);
}

// OpCode.delete in pRequest2Txn. It checks the version before the children.
function prepareDelete(context: Context, { path, version }: Request<'delete'>): Prepared {
  if (!hasParentPath(path) || isSpecialPath(path)) return refused(context, 'BADARGUMENTS');
  const parent = expectedNode(context, parentPath(path));
  if (parent === null) return refused(context, 'NONODE');
  if (!mayChange(parent.acl)) return refused(context, 'NOAUTH');
  const node = expectedNode(context, path);
  if (node === null) return refused(context, 'NONODE');
  if (nextVersion(node.version, version) === null) return refused(context, 'BADVERSION');
  if (node.childCount > 0) return refused(context, 'NOTEMPTY');
  return accepted(context, { type: 'delete', path }, [
    { path: parentPath(path), node: { ...parent, childCount: parent.childCount - 1 } },
    { path, node: null },
  ]);
}

// OpCode.setData in pRequest2Txn.
function prepareSetData(context: Context, { path, data, version: expected }: Request<'setData'>): Prepared {
  if (pathProblem(path) !== null) return refused(context, 'BADARGUMENTS');
  const node = expectedNode(context, path);
  if (node === null) return refused(context, 'NONODE');
  if (!mayChange(node.acl)) return refused(context, 'NOAUTH');
  const version = nextVersion(node.version, expected);
  if (version === null) return refused(context, 'BADVERSION');
  return accepted(context, { type: 'setData', path, data, version }, [{ path, node: { ...node, version } }]);
}

/** Without clients there are only two lists: all may do everything, or all may read. */
const mayChange = (acl: Acl): boolean => acl[0]?.perms !== 1;

/**
 * The next version, or null if the client expected another one (checkAndIncVersion). Versions are 32-bit integers. The
 * next version is never -1, because clients use it for any version (ZOOKEEPER-4743).
 */
export function nextVersion(current: number, expected: number): number | null {
  if (expected !== -1 && expected !== current) return null;
  const next = (current + 1) | 0;
  return next === -1 ? 0 : next;
}

/** The znode after all open changes (getRecordForPath). */
function expectedNode({ tree, outstanding }: Context, path: string): SpeculativeNode | null {
  const change = mapGet(outstanding.byPath, path);
  if (change !== undefined) return change.node;
  const node = findNode(tree, path);
  return node === null ? null : speculative(node);
}

function speculative({ version, cversion, acl, children }: DataNode): SpeculativeNode {
  return { version, cversion, childCount: mapSize(children), acl };
}

function refused({ outstanding }: Context, error: ErrorCode): Prepared {
  return { body: { type: 'error', error }, outstanding, error };
}

type Change = Omit<ChangeRecord, 'zxid'>;

function accepted({ outstanding, zxid }: Context, body: TxnBody, changes: readonly Change[]): Prepared {
  const records = changes.map((change): ChangeRecord => ({ zxid, ...change }));
  let { byPath } = outstanding;
  for (const record of records) byPath = mapSet(byPath, record.path, record);
  const earlier = mapGet(outstanding.byZxid, orderedText(zxid)) ?? [];
  const byZxid = mapSet(outstanding.byZxid, orderedText(zxid), [...earlier, ...records]);
  return { body, outstanding: { byPath, byZxid }, error: null };
}

/**
 * Forgets the changes up to this zxid, because the tree now contains them (FinalRequestProcessor). If a later
 * transaction changes the same path, its record stays.
 */
export function settle(outstanding: Outstanding, zxid: Zxid): Outstanding {
  let { byPath, byZxid } = outstanding;
  for (const [text, records] of mapEntries(outstanding.byZxid)) {
    if (text > orderedText(zxid)) break;
    byZxid = mapDelete(byZxid, text);
    for (const record of records) if (mapGet(byPath, record.path) === record) byPath = mapDelete(byPath, record.path);
  }
  return byZxid === outstanding.byZxid ? outstanding : { byPath, byZxid };
}

/** Fourteen hexadecimal digits are enough for every exact zxid, so the texts sort like the numbers. */
const orderedText = (zxid: Zxid): string => zxid.toString(16).padStart(14, '0');
