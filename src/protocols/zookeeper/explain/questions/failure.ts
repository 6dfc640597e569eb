import type { Finding } from '../../../../engine/contract/describe';
import { mapGet, mapSize } from '../../../../engine/kernel/persistent-map';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { ClientRequest, Outcome } from '../../../../engine/kernel/world';
import { isRead } from '../../model/broadcast/requests';
import { findNode } from '../../model/data/data-tree';
import type { ErrorCode } from '../../model/data/errors';
import type { Outstanding } from '../../model/data/prepare-request';
import { parentPath } from '../../model/data/znode-path';
import type { ServerContext, ZooKeeper, ZooKeeperRequest } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import { contextOf } from '../ensemble';
import { finding, type Inquiry, serverOf } from './inquiry';
import { stepOfProposal } from './request';

type Asked = ClientRequest<ZooKeeper>;
type Answered = Extract<Outcome<ZooKeeper>, { readonly type: 'answered' }>;

/** Why a request failed: what the server that checked it found in its tree. */
export function whyFailed(inquiry: Inquiry, request: Asked, { result, step }: Answered): readonly Finding[] {
  const { error, zxid } = result;
  if (error === null) return [];
  const judged = isRead(request.request) ? null : stepOfProposal(inquiry, request);
  const index = judged?.index ?? step;
  const judge = (judged && actorOf(judged)) ?? request.target;
  // Look at the tree before the step in which the server checked the request.
  const before = contextOf(serverOf({ ...inquiry, world: worldAt(inquiry.trace, index - 1) }, judge));
  const found = before === null ? [] : [whatStood(before, request.request, error)];
  const takes = isRead(request.request)
    ? finding('failed.readHere', { name: judge, zxid: shortZxid(zxid) }, { step })
    : finding('failed.tookZxid', { zxid: shortZxid(zxid) }, { step: index });
  return [...found, takes];
}

/** The znode as the server saw it: its tree with all proposals that are not yet applied. */
function whatStood(context: ServerContext, request: ZooKeeperRequest, error: ErrorCode): Finding {
  const path = 'path' in request ? request.path : '/';
  const parent = parentPath(path);
  const values = { path, parent };
  const extra = { holds: false };
  switch (error) {
    case 'NODEEXISTS':
      return finding('failed.exists', values, extra);
    case 'NOTEMPTY':
      return finding('failed.notEmpty', { ...values, children: nodeSeen(context, path)?.children ?? 0 }, extra);
    case 'BADVERSION': {
      const expected = 'version' in request ? request.version : -1;
      return finding('failed.version', { ...values, expected, found: nodeSeen(context, path)?.version ?? -1 }, extra);
    }
    case 'NONODE':
      return finding(request.type === 'create' ? 'failed.noParent' : 'failed.noNode', values, extra);
    default:
      return finding('failed.other', values, extra);
  }
}

function nodeSeen(
  { tree, role }: ServerContext,
  path: string,
): { readonly version: number; readonly children: number } | null {
  const changes: Outstanding | null = role?.type === 'leader' ? role.changes : null;
  const change = changes === null ? undefined : mapGet(changes.byPath, path);
  if (change !== undefined)
    return change.node === null ? null : { version: change.node.version, children: change.node.childCount };
  const node = findNode(tree, path);
  return node === null ? null : { version: node.version, children: mapSize(node.children) };
}
