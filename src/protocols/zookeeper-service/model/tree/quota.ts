import { type DataTree, findNode } from '../../../zookeeper/model/data/data-tree';
import { parentPath } from '../../../zookeeper/model/data/znode-path';
import { subtree } from './walk';

export const quotaRoot = '/zookeeper/quota';
export const limitsPath = (path: string): string => `${quotaRoot}${path}/zookeeper_limits`;
export const statsPath = (path: string): string => `${quotaRoot}${path}/zookeeper_stats`;

/** The limits of a subtree (StatsTrack). -1 means none. The first two only warn. */
export interface Quota {
  readonly count: number;
  readonly bytes: number;
  readonly byteHardLimit: number;
  readonly countHardLimit: number;
}

export function readQuota(text: string): Quota {
  const number = (name: keyof Quota): number => Number(new RegExp(`\\b${name}=(-?\\d+)`).exec(text)?.[1] ?? -1);
  return {
    ...{ count: number('count'), bytes: number('bytes') },
    ...{ byteHardLimit: number('byteHardLimit'), countHardLimit: number('countHardLimit') },
  };
}

/** Old clients read only up to the stray `=`. */
export const quotaText = ({ count, bytes, byteHardLimit, countHardLimit }: Quota): string =>
  `count=${count},bytes=${bytes}=;byteHardLimit=${byteHardLimit};countHardLimit=${countHardLimit}`;

interface Usage {
  readonly count: number;
  readonly bytes: number;
}

function usageOf(tree: DataTree, path: string): Usage {
  const top = findNode(tree, path);
  const all = top === null ? [] : subtree(path, top);
  return { count: all.length, bytes: all.reduce((sum, { node }) => sum + node.dataLength, 0) };
}

/** The data of a znode with statistics; null for any other znode. ZooKeeper keeps them up to date without transactions. */
export function statisticsAt(tree: DataTree, path: string): string | null {
  if (!path.startsWith(quotaRoot) || !path.endsWith('/zookeeper_stats')) return null;
  const { count, bytes } = usageOf(tree, parentPath(path).slice(quotaRoot.length));
  return `count=${count},bytes=${bytes}`;
}

/** Whether a change would pass a hard limit of the nearest quota above it (ZooKeeperServer.checkQuota). */
export function exceedsQuota(tree: DataTree, path: string, growth: Usage): boolean {
  if (path === '/') return false;
  const limits = findNode(tree, limitsPath(path));
  if (limits === null) return exceedsQuota(tree, parentPath(path), growth);
  const { countHardLimit, byteHardLimit } = readQuota(limits.data ?? '');
  const used = usageOf(tree, path);
  const passes = (limit: number, key: keyof Usage): boolean =>
    growth[key] !== 0 && limit > -1 && used[key] + growth[key] > limit;
  return passes(countHardLimit, 'count') || passes(byteHardLimit, 'bytes');
}
