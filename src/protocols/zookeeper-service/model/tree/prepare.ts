import { unreachable } from '../../../../engine/kernel/assert';
import {
  applyTxn,
  type DataNode,
  type DataTree,
  findNode,
  type TxnBody,
  utf8Length,
} from '../../../zookeeper/model/data/data-tree';
import type { ErrorCode } from '../../../zookeeper/model/data/errors';
import { nextVersion } from '../../../zookeeper/model/data/prepare-request';
import { hasParentPath, isSpecialPath, parentPath, pathProblem } from '../../../zookeeper/model/data/znode-path';
import { noZxid } from '../../../zookeeper/model/zxid';
import type { Change, Create, Write } from '../calls';
import type { Identity, ServiceConfig } from '../state';
import { fixedAcl, isAllowed, type Permission, permissions } from './acl';
import { suffixOf } from './first-tree';
import { exceedsQuota } from './quota';

/** The longest time to live in milliseconds. It must fit into 40 bits of the owner (EphemeralType). */
export const longestTtl = 2 ** 40 - 1;

/** What the leader checks a write against. */
export interface Checking {
  readonly config: ServiceConfig;
  readonly tree: DataTree;
  readonly ids: readonly Identity[];
  readonly session: string | null;
  /** What is wrong with the session. */
  readonly sessionError: ErrorCode | null;
}

export type TreeWrite = Exclude<Write, { readonly type: 'createSession' | 'closeSession' | 'reconfig' }>;

export const refusal = (error: ErrorCode): TxnBody => ({ type: 'error', error });
/** What a `check` leaves in the log, and a part of a failed `multi` that had no error itself. */
const nothing: TxnBody = { type: 'multi', parts: [] };

/** The first error in a transaction. */
export const errorIn = (body: TxnBody): ErrorCode | null =>
  body.type === 'error' ? body.error : body.type === 'multi' ? (body.parts.map(errorIn).find(Boolean) ?? null) : null;

/** Turns a write into a transaction (PrepRequestProcessor.pRequest2Txn). The client gets the first error, so the order matters. */
export function prepare(checking: Checking, write: TreeWrite): TxnBody {
  if (write.type === 'multi') return prepareMulti(checking, write.parts);
  if (write.type === 'create') return prepareCreate(checking, write);
  const { tree, sessionError } = checking;
  if (sessionError !== null) return refusal(sessionError);
  const { path } = write;
  if (write.type === 'delete') return prepareDelete(checking, path, write.version);
  if (pathProblem(path) !== null) return refusal('BADARGUMENTS');
  const acl = write.type === 'setACL' ? fixedAcl(checking.config, checking.ids, write.acl) : [];
  if (acl === null) return refusal('INVALIDACL');
  const node = findNode(tree, path);
  if (node === null) return refusal('NONODE');
  if (write.type === 'deleteContainer') return prepareReaping(path, node);
  if (!may(checking, node, needs[write.type])) return refusal('NOAUTH');
  const version = nextVersion(write.type === 'setACL' ? node.aversion : node.version, write.version);
  const bytes = write.type === 'setData' ? utf8Length(write.data ?? '') - node.dataLength : 0;
  if (isOverQuota(checking, path, { count: 0, bytes })) return refusal('QUOTAEXCEEDED');
  if (version === null) return refusal('BADVERSION');
  switch (write.type) {
    case 'setData':
      return { type: 'setData', path, data: write.data, version };
    case 'setACL':
      return { type: 'setACL', path, acl, aversion: version };
    case 'check':
      return nothing;
    default:
      return unreachable(write);
  }
}

const needs = { setData: 'w', setACL: 'a', check: 'r' } as const;

const may = ({ config, ids }: Checking, { acl }: DataNode, permission: Permission): boolean =>
  isAllowed(config, ids, acl, permissions[permission]);

const isOverQuota = ({ config, tree }: Checking, path: string, growth: { count: number; bytes: number }): boolean =>
  config.features.enforceQuota && exceedsQuota(tree, path, growth);

function prepareCreate(checking: Checking, { path: wanted, data, isSequential, life, ...create }: Create): TxnBody {
  const { config, tree, ids, session, sessionError } = checking;
  if (typeof life === 'number' && !config.features.extendedTypesEnabled) return refusal('UNIMPLEMENTED');
  if (typeof life === 'number' && (life <= 0 || life > longestTtl)) return refusal('BADARGUMENTS');
  if (sessionError !== null) return refusal(sessionError);
  if (life === 'ephemeral' && session === null) return refusal('UNKNOWNSESSION');
  if (!hasParentPath(wanted)) return refusal('BADARGUMENTS');
  const acl = fixedAcl(config, ids, create.acl);
  if (acl === null) return refusal('INVALIDACL');
  const parent = findNode(tree, parentPath(wanted));
  if (parent === null) return refusal('NONODE');
  if (!may(checking, parent, 'c')) return refusal('NOAUTH');
  const path = isSequential ? wanted + suffixOf(parent.cversion) : wanted;
  if (pathProblem(path) !== null) return refusal('BADARGUMENTS');
  if (findNode(tree, path) !== null) return refusal('NODEEXISTS');
  if (parent.ephemeralOwner !== 0) return refusal('NOCHILDRENFOREPHEMERALS');
  if (isOverQuota(checking, path, { count: 1, bytes: utf8Length(data ?? '') })) return refusal('QUOTAEXCEEDED');
  const ephemeralOwner = life === 'ephemeral' ? (session ?? 0) : 0;
  const cleanup = life === 'persistent' || life === 'ephemeral' ? null : life;
  return {
    type: 'create',
    path,
    data,
    kind: { acl, ephemeralOwner, cleanup },
    parentCversion: (parent.cversion + 1) | 0,
  };
}

/** The permission is that of the parent. */
function prepareDelete(checking: Checking, path: string, version: number): TxnBody {
  if (!hasParentPath(path) || isSpecialPath(path)) return refusal('BADARGUMENTS');
  const [parent, node] = [findNode(checking.tree, parentPath(path)), findNode(checking.tree, path)];
  if (parent === null) return refusal('NONODE');
  if (!may(checking, parent, 'd')) return refusal('NOAUTH');
  if (node === null) return refusal('NONODE');
  if (nextVersion(node.version, version) === null) return refusal('BADVERSION');
  return node.children === null ? { type: 'delete', path } : refusal('NOTEMPTY');
}

/** A client can have added a child, or replaced the znode, since the leader looked. */
function prepareReaping(path: string, node: DataNode): TxnBody {
  if (node.children !== null) return refusal('NOTEMPTY');
  return node.ephemeralOwner === 0 ? { type: 'delete', path } : refusal('BADVERSION');
}

/** Each part sees the changes of those before it. If one fails, none happens. */
function prepareMulti(checking: Checking, changes: readonly Change[]): TxnBody {
  const parts: TxnBody[] = [];
  let { tree } = checking;
  for (const [failed, change] of changes.entries()) {
    const body = prepare({ ...checking, tree }, change);
    if (body.type === 'error') {
      const partAt = (i: number): TxnBody =>
        i < failed ? nothing : i > failed ? refusal('RUNTIMEINCONSISTENCY') : body;
      return { type: 'multi', parts: changes.map((_, i) => partAt(i)) };
    }
    parts.push(body);
    tree = applyTxn(tree, { zxid: noZxid, time: 0, body });
  }
  return { type: 'multi', parts };
}
