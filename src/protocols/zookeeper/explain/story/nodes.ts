import type { World } from '../../../../engine/kernel/world';
import { type DataTree, nodes as znodes } from '../../model/data/data-tree';
import type { ZooKeeper } from '../../model/state';
import { contextOf } from '../ensemble';
import { overviewOf } from './overview';

type Nodes = readonly { readonly path: string; readonly owner: null; readonly gone: boolean }[];

const listed = new WeakMap<DataTree, Nodes>();

/** The znodes of the leader, without ZooKeeper's own. If no server leads: of the running server that has applied most. */
export function nodes(world: World<ZooKeeper>): Nodes {
  const { leader } = overviewOf(world);
  const running = world.processes.flatMap((server) => contextOf(server) ?? []);
  const newest = running.toSorted((a, b) => b.lastProcessed - a.lastProcessed)[0];
  const tree = (leader?.context ?? newest)?.tree;
  return tree === undefined ? [] : nodesIn(tree);
}

function nodesIn(tree: DataTree): Nodes {
  const known = listed.get(tree);
  if (known !== undefined) return known;
  const paths = Array.from(znodes(tree), ({ path }) => path);
  const found = paths
    .filter((path) => path !== '/' && path !== '/zookeeper' && !path.startsWith('/zookeeper/'))
    .map((path) => ({ path, owner: null, gone: false }));
  listed.set(tree, found);
  return found;
}
