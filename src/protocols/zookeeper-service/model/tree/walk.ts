import { oncePer } from '../../../../engine/kernel/once-per';
import { type MapFilter, mapEntries, mapFilter } from '../../../../engine/kernel/persistent-map';
import type { DataNode, DataTree } from '../../../zookeeper/model/data/data-tree';
import { childPath } from '../../../zookeeper/model/data/znode-path';

export interface Found {
  readonly path: string;
  readonly node: DataNode;
}

/** A znode and everything below it. Each one comes before its children. */
export function subtree(path: string, node: DataNode, found: Found[] = []): readonly Found[] {
  found.push({ path, node });
  for (const [name, child] of mapEntries(node.children)) subtree(childPath(path, name), child, found);
  return found;
}

/** The znodes that go away without a `delete`: ephemeral ones, containers, and those with a time to live. */
export const mortals = oncePer((root: DataNode): readonly Found[] => mortalsBelow('/', root));

const isMortal = ({ ephemeralOwner, cleanup }: DataNode): boolean => ephemeralOwner !== 0 || cleanup !== null;

const mortalsBelow = (above: string, { children }: DataNode): readonly Found[] =>
  leadingToMortals(children).flatMap(([name, node]) => {
    const path = childPath(above, name);
    return [...(isMortal(node) ? [{ path, node }] : []), ...mortalsBelow(path, node)];
  });

/** Each write makes a new root. A walk through the whole tree would then cost as much as a hundred writes. */
const leadingToMortals: MapFilter<DataNode> = mapFilter(
  (node) => isMortal(node) || leadingToMortals(node.children).length > 0,
);

export const ephemeralsOf = ({ root }: DataTree, session: string | null): readonly string[] =>
  mortals(root).flatMap(({ path, node }) => (node.ephemeralOwner === session ? [path] : []));

/**
 * From when on the leader may delete a znode, in milliseconds. Null if never (ContainerManager.getCandidates). A new container stays,
 * because its creator has not had the time to add a child.
 */
export function dueAt({ cleanup, children, cversion, mtime }: DataNode): number | null {
  if (cleanup === null || children !== null) return null;
  if (cleanup === 'container') return cversion > 0 ? 0 : null;
  return mtime + cleanup + 1;
}
