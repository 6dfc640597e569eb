import { slice, toArray } from '../../../../engine/kernel/vector';
import type { ClientRequest } from '../../../../engine/kernel/world';
import { contextOf, leaderOf, logOf } from '../../explain/ensemble';
import { isRead } from '../../model/broadcast/requests';
import { applyTxn, type DataTree, emptyTree, nodes } from '../../model/data/data-tree';
import type { ZooKeeper } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import type { ZooKeeperTrace } from './chaos';

/** The promises that a recovered ensemble has broken, as sentences. */
export const brokenPromises = (settled: ZooKeeperTrace): readonly string[] => [
  ...lostWrites(settled),
  ...wrongTrees(settled),
];

/** Every answered write must be in the log under its zxid, even a refused one. */
function lostWrites({ head: { world } }: ZooKeeperTrace): readonly string[] {
  const leader = leaderOf(world);
  const server = world.processes.find(({ id }) => id === leader);
  const log = new Map(server === undefined ? [] : toArray(logOf(server)).map((txn) => [txn.zxid, txn]));
  return toArray(world.requests).flatMap(({ id, target, request, outcome }: ClientRequest<ZooKeeper>) => {
    if (outcome?.type !== 'answered' || isRead(request)) return [];
    const origin = log.get(outcome.result.zxid)?.origin;
    const isThere = origin?.server === target && origin.request === id;
    return isThere
      ? []
      : [`request ${id} was answered with ${shortZxid(outcome.result.zxid)}, which is not in the log`];
  });
}

/** Every tree must be equal to the result of its log. */
const wrongTrees = ({ head: { world } }: ZooKeeperTrace): readonly string[] =>
  world.processes.flatMap((server) => {
    const context = contextOf(server);
    if (context === null) return [];
    let tree: DataTree = emptyTree;
    for (const txn of slice(context.stable.history)) tree = applyTxn(tree, txn);
    return listing(tree) === listing(context.tree) ? [] : [`the tree of S${server.id} is not what its log makes`];
  });

const listing = (tree: DataTree): string => JSON.stringify([...nodes(tree)]);
