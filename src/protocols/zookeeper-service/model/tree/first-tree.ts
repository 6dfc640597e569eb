import { oncePer } from '../../../../engine/kernel/once-per';
import {
  applyTxn,
  type DataTree,
  emptyTree,
  findNode,
  openAcl,
  withConfig,
} from '../../../zookeeper/model/data/data-tree';
import { emptyStable } from '../../../zookeeper/model/data/database';
import { childPath, parentPath } from '../../../zookeeper/model/data/znode-path';
import { noZxid } from '../../../zookeeper/model/zxid';
import type { FirstZnode, ServiceConfig, ServiceStable } from '../state';
import { firstMembers, isStandalone, membersText } from './members';

/** What a sequential znode gets after its name: the number of children that its parent has ever had. */
export const suffixOf = (count: number): string => String(count).padStart(10, '0');

/** The tree before the first transaction. A standalone server has no configuration in it. */
export const firstTree = oncePer((config: ServiceConfig): DataTree => {
  const text = membersText(firstMembers(config));
  let tree = isStandalone(config) ? emptyTree : withConfig(emptyTree, { text, time: 0 });
  for (const znode of config.znodes) {
    tree = withZnode(tree, znode);
    for (let i = 0; i < znode.children; i++)
      tree = withZnode(tree, { path: childPath(znode.path, `n-${suffixOf(i)}`), data: '', acl: null });
  }
  return tree;
});

/** Adds missing parents too. */
function withZnode(tree: DataTree, { path, data, acl }: Omit<FirstZnode, 'children'>): DataTree {
  const above = parentPath(path);
  const parent = findNode(tree, above);
  if (parent === null) return withZnode(withZnode(tree, { path: above, data: '', acl: null }), { path, data, acl });
  const kind = { acl: acl ?? openAcl, ephemeralOwner: 0, cleanup: null } as const;
  const body = { type: 'create', path, data, kind, parentCversion: parent.cversion + 1 } as const;
  return applyTxn(tree, { zxid: noZxid, time: 0, body });
}

export const firstStable = (config: ServiceConfig): ServiceStable => ({
  ...emptyStable,
  snapshot: { ...emptyStable.snapshot, tree: firstTree(config) },
});
