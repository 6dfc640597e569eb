import { mapEntries, mapGet, mapSize } from '../../../engine/kernel/persistent-map';
import type { DataNode, DataTree } from '../model/data/data-tree';
import { childPath } from '../model/data/znode-path';

export interface ZnodeRow {
  readonly path: string;
  readonly name: string;
  readonly node: DataNode;
  /** 1 for the root. */
  readonly level: number;
  /** Null if the znode has no children. */
  readonly isOpen: boolean | null;
  /** Its position among its siblings, from 1, and their number. */
  readonly position: number;
  readonly siblings: number;
  readonly change: 'same' | 'new' | 'changed';
}

/** The visible znodes, each with its change in the last step. A znode is visible if all its ancestors are open. */
export function znodeRows(tree: DataTree, before: DataTree | null, closed: ReadonlySet<string>): readonly ZnodeRow[] {
  const rows: ZnodeRow[] = [];
  const visit = (row: Omit<ZnodeRow, 'isOpen' | 'change'>, earlier: DataNode | undefined): void => {
    const { path, node, level } = row;
    const isOpen = mapSize(node.children) === 0 ? null : !closed.has(path);
    const change = earlier === undefined ? 'new' : isSameNode(earlier, node) ? 'same' : 'changed';
    rows.push({ ...row, isOpen, change });
    if (isOpen !== true) return;
    let position = 0;
    for (const [name, child] of mapEntries(node.children)) {
      position += 1;
      const below = {
        path: childPath(path, name),
        name,
        node: child,
        level: level + 1,
        position,
        siblings: mapSize(node.children),
      };
      // If this znode did not change, nothing below it did, so there is no need to search there.
      visit(below, earlier === node ? child : earlier === undefined ? undefined : mapGet(earlier.children, name));
    }
  };
  const root = { path: '/', name: '/', node: tree.root, level: 1, position: 1, siblings: 1 };
  visit(root, (before ?? tree).root);
  return rows;
}

/**
 * Whether two versions of a znode are equal, ignoring their children. Compare the data too: ZooKeeper writes its config
 * znode without a transaction.
 */
const isSameNode = (a: DataNode, b: DataNode): boolean =>
  a === b || (a.czxid === b.czxid && a.mzxid === b.mzxid && a.pzxid === b.pzxid && a.data === b.data);

/** What a key does in the tree. */
export type TreeMove =
  | { readonly type: 'choose'; readonly path: string }
  | { readonly type: 'open' | 'close'; readonly path: string };

/** Handles the keys of an ARIA tree. Null if the key does nothing. */
export function treeMove(rows: readonly ZnodeRow[], chosen: string, key: string): TreeMove | null {
  const index = rows.findIndex(({ path }) => path === chosen);
  const row = rows[index];
  if (row === undefined) return null;
  const choose = (target: ZnodeRow | undefined): TreeMove | null =>
    target === undefined ? null : { type: 'choose', path: target.path };
  switch (key) {
    case 'ArrowDown':
      return choose(rows[index + 1]);
    case 'ArrowUp':
      return choose(rows[index - 1]);
    case 'Home':
      return choose(rows[0]);
    case 'End':
      return choose(rows.at(-1));
    case 'ArrowRight':
      if (row.isOpen === false) return { type: 'open', path: row.path };
      return row.isOpen === true ? choose(rows[index + 1]) : null;
    case 'ArrowLeft':
      if (row.isOpen === true) return { type: 'close', path: row.path };
      return choose(rows.slice(0, index).findLast(({ level }) => level < row.level));
    default:
      return null;
  }
}
