import { at, emptyVector, last, lowerBound, push, slice, take } from '../../../../engine/kernel/vector';
import type { Snapshot, Transaction } from '../messages';
import type { ServerContext, Stable, ZooKeeperConfig } from '../state';
import { because, know, own, type Turn } from '../turn';
import { epoch, noZxid, shortZxid, type Zxid } from '../zxid';
import { applyTxn, emptyTree } from './data-tree';
import { cutFiles, logged } from './log-files';

/** The disk of a server that has never run. */
export const emptyStable: Stable = {
  acceptedEpoch: epoch(0),
  currentEpoch: epoch(0),
  history: emptyVector(),
  snapshot: { zxid: noZxid, tree: emptyTree, length: 0 },
  files: [],
};

/** The highest zxid on a disk: of its last transaction, or of its snapshot if that is newer. */
export const lastZxidOf = ({ history, snapshot }: Stable): Zxid =>
  Math.max(last(history)?.zxid ?? noZxid, snapshot.zxid) as Zxid;

/** Loads the snapshot and the whole log from disk (ZKDatabase.loadDataBase). */
export function load(
  stable: Stable,
  config: ZooKeeperConfig,
): Pick<ServerContext, 'tree' | 'applied' | 'loaded' | 'lastProcessed' | 'committedFrom' | 'uncached'> {
  const { history, snapshot } = stable;
  const { length } = history;
  let tree = snapshot.tree;
  for (const txn of slice(history, snapshot.length)) tree = applyTxn(tree, txn);
  const committedFrom = Math.max(snapshot.length, length - committedLogLength(config));
  return { tree, applied: length, loaded: length, lastProcessed: lastZxidOf(stable), committedFrom, uncached: [] };
}

/** How many proposals the committed log keeps: one more than configured, never fewer than the floor (ZKDatabase). */
export const committedLogLength = ({ commitLogCount, commitLogFloor }: ZooKeeperConfig): number =>
  Math.max(commitLogCount, commitLogFloor) + 1;

/** Appends to the log in memory. Call `persist` to write it to disk. */
export function append(turn: Turn, txn: Transaction): void {
  const { stable, opensFile } = turn.context;
  addToHistory(turn, txn);
  const context = own(turn);
  context.stable = { ...context.stable, files: logged(stable.files, stable.history.length, opensFile) };
  context.opensFile = false;
  rollIfDue(turn);
}

/** If a log file is long enough, takes a snapshot and starts a new file (SyncRequestProcessor). */
function rollIfDue(turn: Turn): void {
  const { stable, self, config } = turn.context;
  const newest = stable.files.at(-1);
  const count = newest === undefined ? 0 : newest.to - newest.from;
  if (count <= config.snapCount / 2) return;
  // ZooKeeper draws a random number, so that servers take snapshots at different times. Here it depends on server and
  // file.
  const draw = (self + stable.files.length) % Math.floor(config.snapCount / 2);
  if (!isSnapshotDue(count, config.snapCount, draw)) return;
  const snapshot = snapshotNow(turn.context);
  because(turn, 'snapshot-due', { count, snapCount: config.snapCount, zxid: shortZxid(snapshot.zxid) });
  know(turn, { stable: turn.hooks === null ? { ...stable, snapshot } : stable, opensFile: true });
  turn.hooks?.beginSnapshot(turn);
}

/** Whether a snapshot is due after this many entries (SyncRequestProcessor.shouldSnapshot). */
export const isSnapshotDue = (count: number, snapCount: number, draw: number): boolean =>
  count > Math.floor(snapCount / 2) + draw;

/** Adds a transaction outside the log files. The next snapshot writes it to disk. */
export function addToHistory(turn: Turn, txn: Transaction): void {
  const { stable } = turn.context;
  own(turn).stable = { ...stable, history: push(stable.history, txn) };
}

/** Applies the oldest logged transaction that is not applied yet. */
export function applyNext(turn: Turn): Transaction | undefined {
  const { stable, applied, tree, config, committedFrom } = turn.context;
  const txn = at(stable.history, applied);
  if (txn === undefined) return undefined;
  const context = own(turn);
  context.tree = applyTxn(tree, txn);
  context.applied = applied + 1;
  context.lastProcessed = txn.zxid;
  context.committedFrom = Math.max(committedFrom, applied + 1 - committedLogLength(config));
  return txn;
}

/** Applies the log up to a length, committed or not, as a server does before an election (fastForwardDataBase). */
export function fastForward(turn: Turn, length = turn.context.stable.history.length): void {
  while (turn.context.applied < Math.min(length, turn.context.stable.history.length)) applyNext(turn);
}

/** Replaces the database in memory by the newest state that the disk was asked to write. */
export function reload(turn: Turn): void {
  const { asked, config } = turn.context;
  know(turn, { stable: asked, ...load(asked, config), opensFile: true });
}

/**
 * Keeps a received snapshot in memory, although the disk still has the old files (ZOOKEEPER-3642). Files name positions of
 * the history, so this works only if the new history continues the old one. Otherwise it reloads.
 */
export function keepUnsaved(turn: Turn): void {
  const { stable, asked } = turn.context;
  if (last(asked.history)?.zxid !== at(stable.history, asked.history.length - 1)?.zxid) return reload(turn);
  know(turn, { stable: { ...stable, snapshot: asked.snapshot, files: asked.files } });
}

/**
 * Cuts the log after a zxid and reloads the database (ZKDatabase.truncateLog). Returns false if the log ends before the
 * zxid. Like ZooKeeper, it loads the newest snapshot even if that is newer than the zxid (ZOOKEEPER-1549).
 */
export function truncate(turn: Turn, zxid: Zxid): boolean {
  const { stable, config } = turn.context;
  const files = cutFiles(stable, zxid);
  if (files === null) return false;
  const length = Math.max(files.at(-1)?.to ?? 0, stable.snapshot.length);
  const cut: Stable = { ...stable, history: take(stable.history, length), files };
  know(turn, { stable: cut, ...load(cut, config), opensFile: true });
  return true;
}

/**
 * Removes the transactions from a zxid on, because the leader sends them again. The tree then applies them a second
 * time.
 */
export function takeBack(turn: Turn, zxid: Zxid): void {
  const { stable, applied, committed } = turn.context;
  const length = lowerBound(stable.history, (txn) => txn.zxid >= zxid);
  if (length === stable.history.length) return;
  const files = stable.files
    .filter(({ from }) => from < length)
    .map(({ from, to }) => ({ from, to: Math.min(to, length) }));
  know(turn, {
    stable: { ...stable, history: take(stable.history, length), files },
    ...{ applied: Math.min(applied, length), committed: Math.min(committed, length) },
  });
}

/** Replaces the database in memory by the leader's. The disk keeps the old one until the next snapshot. */
export function receiveSnapshot(turn: Turn, { zxid, tree, history }: Snapshot): void {
  know(turn, {
    stable: { ...turn.context.stable, history, snapshot: { zxid, tree, length: history.length }, files: [] },
    ...{ tree, applied: history.length, lastProcessed: zxid, committedFrom: history.length, opensFile: true },
  });
}

/** The newest snapshot if the server takes one now. After a truncation, an older one can have a larger zxid. */
export const snapshotNow = ({ lastProcessed, tree, applied, stable }: ServerContext): Stable['snapshot'] =>
  stable.snapshot.zxid > lastProcessed ? stable.snapshot : { zxid: lastProcessed, tree, length: applied };

/** The database as the leader sends it to a learner. */
export const shipment = ({ lastProcessed, tree, applied, stable }: ServerContext): Snapshot => ({
  zxid: lastProcessed,
  tree,
  history: take(stable.history, applied),
});
