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
import { noZxid, type Zxid } from '../zxid';
import type { ErrorCode } from './errors';
import { childPath, configPath, namesOnPath, parentPath, znodeName } from './znode-path';

/** A request that takes a zxid, even if it fails. A `version` of -1 matches any version. */
export type WriteRequest =
  | { readonly type: 'create'; readonly path: string; readonly data: string }
  | { readonly type: 'delete'; readonly path: string; readonly version: number }
  | { readonly type: 'setData'; readonly path: string; readonly data: string; readonly version: number }
  /** Opening a session changes no znode, but takes a zxid. */
  | { readonly type: 'createSession' };

/** A request that every server answers from its own tree. */
export type ReadRequest =
  | { readonly type: 'getData'; readonly path: string }
  | { readonly type: 'exists'; readonly path: string }
  | { readonly type: 'getChildren'; readonly path: string };

/** The result of a write request. It is the same on every server, and a server can apply it twice. */
export type TxnBody =
  /** `parentCversion` is the number of children ever created in the parent, including this one. */
  | ({ readonly type: 'create'; readonly path: string; readonly parentCversion: number } & Creation)
  | { readonly type: 'delete'; readonly path: string }
  /** `version` is the new version of the znode. */
  | { readonly type: 'setData'; readonly path: string; readonly data: Data; readonly version: number }
  | { readonly type: 'setACL'; readonly path: string; readonly acl: Acl; readonly aversion: number }
  /** Without clients, nobody keeps the session. */
  | { readonly type: 'createSession'; readonly session?: string; readonly timeout?: number }
  /** `parts` deletes the ephemeral znodes. */
  | { readonly type: 'closeSession'; readonly session: string; readonly parts: readonly TxnBody[] }
  | { readonly type: 'multi'; readonly parts: readonly TxnBody[] }
  | { readonly type: 'error'; readonly error: ErrorCode };

/** Null if the client sent no data at all. */
export type Data = string | null;

/** By default, a new znode is persistent and open to all. */
interface Creation {
  readonly data: Data;
  readonly kind?: Pick<DataNode, 'acl' | 'ephemeralOwner' | 'cleanup'>;
}

/** A transaction. `time` is the leader's clock when it prepared the request, in milliseconds. */
export type Txn = { readonly zxid: Zxid; readonly time: number; readonly body: TxnBody };

/** The Stat of a znode as a client sees it. */
export interface Stat {
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  /** The number of created and deleted children. It starts at -1 or less for ZooKeeper's own znodes. */
  readonly cversion: number;
  readonly aversion: number;
  /** The session that owns an ephemeral znode; 0 for all others. Its id has 64 bits, so it is a hexadecimal text. */
  readonly ephemeralOwner: string | 0;
  /** In bytes of UTF-8. */
  readonly dataLength: number;
  readonly numChildren: number;
  readonly pzxid: Zxid;
}

/** Who may do what. `perms` has one bit for each permission (ZooDefs.Perms). */
export type Acl = readonly { readonly perms: number; readonly scheme: string; readonly id: string }[];
/** All may do everything (ZooDefs.Ids.OPEN_ACL_UNSAFE). */
export const openAcl: Acl = [{ perms: 31, scheme: 'world', id: 'anyone' }];

/** A znode in the tree (DataNode with its StatPersisted). */
export interface DataNode {
  readonly data: Data;
  readonly dataLength: number;
  readonly acl: Acl;
  readonly czxid: Zxid;
  readonly mzxid: Zxid;
  readonly pzxid: Zxid;
  readonly ctime: number;
  readonly mtime: number;
  readonly version: number;
  /** The number of children ever created. `statOf` computes the client's value from it. */
  readonly cversion: number;
  readonly aversion: number;
  readonly ephemeralOwner: Stat['ephemeralOwner'];
  /** When the leader deletes it: after its last child, or after this many milliseconds without children or changes. */
  readonly cleanup: 'container' | number | null;
  readonly children: PersistentMap<DataNode>;
}

/** All znodes of one server. Versions of a tree share their unchanged znodes. */
export interface DataTree {
  readonly root: DataNode;
  readonly count: number;
  /** The timeout of each open session, in milliseconds (ZKDatabase.sessionsWithTimeouts). */
  readonly sessions: PersistentMap<number>;
}

/**
 * Applies a committed transaction (DataTree.processTxn). It never throws, because a server replays transactions that
 * its snapshot already contains. It skips changes that are impossible or already done.
 */
export function applyTxn(tree: DataTree, txn: Txn): DataTree {
  const { body } = txn;
  switch (body.type) {
    case 'create':
      return applyCreate(tree, txn, body);
    case 'delete':
      return applyDelete(tree, txn, body.path);
    case 'setData':
      return setData(tree, { path: body.path, data: body.data, version: body.version, zxid: txn.zxid, time: txn.time });
    case 'setACL': {
      const { path, acl, aversion } = body;
      const node = findNode(tree, path);
      return node === null ? tree : replaceNode(tree, { path, node: { ...node, acl, aversion }, growth: 0 });
    }
    case 'createSession':
      return body.session ? { ...tree, sessions: mapSet(tree.sessions, body.session, body.timeout ?? 0) } : tree;
    case 'closeSession':
      return applyParts({ ...tree, sessions: mapDelete(tree.sessions, body.session) }, txn, body.parts);
    case 'multi':
      return applyParts(tree, txn, body.parts);
    case 'error':
      return tree;
    default:
      return unreachable(body);
  }
}

const applyParts = (tree: DataTree, txn: Txn, parts: readonly TxnBody[]): DataTree =>
  parts.reduce((before, body) => applyTxn(before, { ...txn, body }), tree);

type Body<T extends TxnBody['type']> = Extract<TxnBody, { readonly type: T }>;

function applyCreate(tree: DataTree, txn: Txn, body: Body<'create'>): DataTree {
  const { path, parentCversion } = body;
  const parent = findNode(tree, parentPath(path));
  if (parent === null) return tree;
  const name = znodeName(path);
  const exists = mapGet(parent.children, name) !== undefined;
  // A replayed create must not reset the parent's counters, because later requests might have increased them.
  const isNews = parentCversion > parent.cversion;
  const changed: DataNode = {
    ...parent,
    cversion: isNews ? parentCversion : parent.cversion,
    pzxid: isNews ? txn.zxid : parent.pzxid,
    children: exists ? parent.children : mapSet(parent.children, name, newNode(txn, body)),
  };
  return replaceNode(tree, { path: parentPath(path), node: changed, growth: exists ? 0 : 1 });
}

function newNode({ zxid, time }: Txn, { data, kind }: Creation): DataNode {
  const dataLength = utf8Length(data ?? '');
  return { ...freshNode, ...kind, data, dataLength, czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time };
}

function applyDelete(tree: DataTree, { zxid }: Txn, path: string): DataTree {
  const parent = findNode(tree, parentPath(path));
  if (parent === null) return tree;
  const name = znodeName(path);
  const gone = mapGet(parent.children, name);
  const changed: DataNode = {
    ...parent,
    // Update it even if the child is already gone, because the snapshot might contain the parent from before the delete
    // (DataTree.deleteNode).
    pzxid: zxid > parent.pzxid ? zxid : parent.pzxid,
    children: mapDelete(parent.children, name),
  };
  return replaceNode(tree, {
    path: parentPath(path),
    node: changed,
    growth: gone === undefined ? 0 : -subtreeSize(gone),
  });
}

/** More than 1 only in a replay, if the tree contains children that were created after this delete. */
function subtreeSize(node: DataNode): number {
  let size = 1;
  for (const [, child] of mapEntries(node.children)) size += subtreeSize(child);
  return size;
}

interface Setting {
  readonly path: string;
  readonly data: Data;
  readonly version: number;
  readonly zxid: Zxid;
  readonly time: number;
}

function setData(tree: DataTree, { path, data, version, zxid, time }: Setting): DataTree {
  const node = findNode(tree, path);
  if (node === null) return tree;
  return replaceNode(tree, {
    path,
    node: copyOf(node, { data, dataLength: utf8Length(data ?? ''), version, mzxid: zxid, mtime: time }, node.children),
    growth: 0,
  });
}

type Content = Pick<DataNode, 'data' | 'dataLength' | 'version' | 'mzxid' | 'mtime'>;

/** Copies field by field, because a spread of so many fields is several times slower. */
const copyOf = (node: DataNode, content: Content, children: DataNode['children']): DataNode => ({
  data: content.data,
  dataLength: content.dataLength,
  acl: node.acl,
  czxid: node.czxid,
  mzxid: content.mzxid,
  pzxid: node.pzxid,
  ctime: node.ctime,
  mtime: content.mtime,
  version: content.version,
  cversion: node.cversion,
  aversion: node.aversion,
  ephemeralOwner: node.ephemeralOwner,
  cleanup: node.cleanup,
  children,
});

/** The length in UTF-8, the encoding that clients use. */
export function utf8Length(text: string): number {
  let length = text.length;
  // A search skips plain text much faster than this loop, and data can be a megabyte long.
  for (let at = length < 64 ? 0 : text.search(/[\x80-\uffff]|$/); at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code > 0x7ff) length += 2;
    else if (code > 0x7f) length += 1;
    // A pair of surrogates takes four bytes. A single one becomes U+FFFD, which takes three.
    if (isHighSurrogate(code) && isLowSurrogate(text.charCodeAt(at + 1))) at += 1;
  }
  return length;
}
const isHighSurrogate = (code: number): boolean => code >= 0xd800 && code <= 0xdbff;
const isLowSurrogate = (code: number): boolean => code >= 0xdc00 && code <= 0xdfff;

/** The znode with exactly this path, or null. `/a/` does not find `/a`. */
export function findNode(tree: DataTree, path: string): DataNode | null {
  const names = namesOnPath(path);
  if (names === null) return null;
  let node: DataNode | undefined = tree.root;
  for (const name of names) {
    node = mapGet(node.children, name);
    if (node === undefined) return null;
  }
  return node;
}

type Replacement = { readonly path: string; readonly node: DataNode; readonly growth: number };

export function replaceNode({ root, count, sessions }: DataTree, { path, node, growth }: Replacement): DataTree {
  return { root: replaceBelow(root, namesOnPath(path) ?? [], 0, node), count: count + growth, sessions };
}

function replaceBelow(ancestor: DataNode, names: readonly string[], depth: number, node: DataNode): DataNode {
  const name = names[depth];
  if (name === undefined) return node;
  const child = mapGet(ancestor.children, name);
  if (child === undefined) return ancestor;
  return copyOf(ancestor, ancestor, mapSet(ancestor.children, name, replaceBelow(child, names, depth + 1, node)));
}

const freshNode: DataNode = {
  data: '',
  dataLength: 0,
  acl: openAcl,
  czxid: noZxid,
  mzxid: noZxid,
  pzxid: noZxid,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: 0,
  cleanup: null,
  children: emptyMap(),
};

/**
 * The tree of a new server (DataTree's constructor). The parents' cversion does not count the built-in children, so
 * clients see -1 and -2. The ACL of the config znode is set with an aversion of -1.
 */
export const emptyTree: DataTree = {
  root: withChildren({ zookeeper: withChildren({ config: configNode(), quota: freshNode }) }),
  count: 4,
  sessions: emptyMap(),
};

function configNode(): DataNode {
  return { ...freshNode, acl: [{ perms: 1, scheme: 'world', id: 'anyone' }], aversion: -1 };
}

function withChildren(nodesByName: Readonly<Record<string, DataNode>>): DataNode {
  let children = emptyMap<DataNode>();
  for (const [name, node] of Object.entries(nodesByName)) children = mapSet(children, name, node);
  return { ...freshNode, children };
}

/**
 * Writes the ensemble's configuration into the config znode. A server does this without a transaction when it starts to
 * lead or has synchronized. The version is -1, and the zxid is the version of the configuration (ZKDatabase.initConfigInZKDatabase).
 */
export function withConfig(
  tree: DataTree,
  { text, time, zxid = noZxid }: { readonly text: string; readonly time: number; readonly zxid?: Zxid },
): DataTree {
  return setData(tree, { path: configPath, data: text, version: -1, zxid, time });
}

/** The Stat that a client receives. */
export function statOf(node: DataNode): Stat {
  const { czxid, mzxid, ctime, mtime, version, aversion, ephemeralOwner, dataLength, pzxid } = node;
  const numChildren = mapSize(node.children);
  // Creations plus deletions: twice the creations, minus the children that still exist (DataNode.copyStat).
  const cversion = (2 * node.cversion - numChildren) | 0;
  return { czxid, mzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, dataLength, numChildren, pzxid };
}

export type ReadResult =
  | { readonly ok: true; readonly type: 'getData'; readonly data: Data; readonly stat: Stat }
  | { readonly ok: true; readonly type: 'exists'; readonly stat: Stat }
  | { readonly ok: true; readonly type: 'getChildren'; readonly children: readonly string[]; readonly stat: Stat }
  | { readonly ok: false; readonly error: ErrorCode };

/**
 * Answers a read from this tree (FinalRequestProcessor). The server does not check the path: a malformed path is
 * NONODE, and the empty path is the root. Only `exists` refuses a NUL. Children are sorted by name, although ZooKeeper
 * promises no order.
 */
export function read(tree: DataTree, request: ReadRequest): ReadResult {
  if (request.type === 'exists' && request.path.includes('\0')) return { ok: false, error: 'BADARGUMENTS' };
  const node = findNode(tree, request.path);
  if (node === null) return { ok: false, error: 'NONODE' };
  const stat = statOf(node);
  switch (request.type) {
    case 'getData':
      return { ok: true, type: 'getData', data: node.data, stat };
    case 'exists':
      return { ok: true, type: 'exists', stat };
    case 'getChildren':
      return { ok: true, type: 'getChildren', children: Array.from(mapEntries(node.children), ([name]) => name), stat };
    default:
      return unreachable(request);
  }
}

export type Znode = { readonly path: string; readonly data: Data; readonly stat: Stat };

/** Every znode, including ZooKeeper's own, sorted by name. Each one comes directly before its descendants. */
export const nodes = (tree: DataTree): Iterable<Znode> => subtree('/', tree.root);

function* subtree(path: string, node: DataNode): Generator<Znode> {
  yield { path, data: node.data, stat: statOf(node) };
  for (const [name, child] of mapEntries(node.children)) yield* subtree(childPath(path, name), child);
}

/** The number of znodes, including the root and ZooKeeper's own. */
export const nodeCount = (tree: DataTree): number => tree.count;
