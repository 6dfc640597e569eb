import { at, lowerBound, slice, vectorOf } from '../../../../engine/kernel/vector';
import type { Transaction } from '../messages';
import type { LogFile, Stable } from '../state';
import { hexZxid, noZxid, type Zxid } from '../zxid';

/** The log files after an append at a position of the history. */
export function logged(files: readonly LogFile[], position: number, opensFile: boolean): readonly LogFile[] {
  const newest = files.at(-1);
  if (opensFile || newest?.to !== position) return [...files, { from: position, to: position + 1 }];
  return files.with(-1, { from: newest.from, to: position + 1 });
}

/**
 * The log files up to the first entry that is at least as new as a zxid, or null if there is none. If the log does not
 * contain this zxid, it keeps the next entry (FileTxnLog.truncate).
 */
export function cutFiles({ history, files }: Stable, zxid: Zxid): readonly LogFile[] | null {
  const position = lowerBound(history, (txn) => txn.zxid >= zxid);
  const index = files.findIndex(({ to }) => to > position);
  const file = files[index];
  if (file === undefined) return null;
  return [...files.slice(0, index), { from: file.from, to: Math.max(file.from, position) + 1 }];
}

/**
 * The oldest zxid from which on every truncation is exact, or null if none is. Such a zxid must be in a log file, because
 * `cutFiles` otherwise keeps the next entry. And the snapshot must not be newer, because it is loaded again (ZOOKEEPER-1549).
 */
export function oldestCut({ history, snapshot, files }: Stable): Zxid | null {
  let oldest: Zxid | null = null;
  for (let position = history.length - 1; files.some(({ from, to }) => from <= position && position < to); position--) {
    const zxid = at(history, position)?.zxid ?? noZxid;
    // A leader can name a zxid in a gap, such as the one between two epochs.
    if (zxid < snapshot.zxid || (oldest !== null && zxid !== oldest - 1)) break;
    oldest = zxid;
  }
  return oldest;
}

/** The log files from a zxid on, or none if they do not reach back that far. */
export function filesFrom({ history, files }: Stable, zxid: Zxid): readonly LogFile[] {
  const covering = files.findLastIndex(({ from }) => (at(history, from)?.zxid ?? Number.POSITIVE_INFINITY) <= zxid);
  return covering < 0 ? [] : files.slice(covering);
}

/** The entries of log files, oldest first. */
export function* entriesOf({ history }: Stable, files: readonly LogFile[]): Generator<Transaction> {
  for (const { from, to } of files) yield* slice(history, from, to);
}

/** What a server finds when it starts: only the transactions that are in its snapshot or in a log file. */
export function savedPart(stable: Stable, rulesOff: readonly string[]): Stable {
  // With these rules, that is everything.
  if (!rulesOff.some((rule) => rule.startsWith('forget-unsaved'))) return stable;
  const { history, snapshot } = stable;
  const saved = [...slice(history, 0, snapshot.length)];
  const files = stable.files.map(({ from, to }) => {
    const gap = Math.max(0, from - saved.length);
    for (const txn of slice(history, Math.max(from, snapshot.length), to)) saved.push(txn);
    return { from: from - gap, to: to - gap };
  });
  return saved.length === history.length ? stable : { ...stable, history: vectorOf(saved), files };
}

/** A file in the data directory. */
export interface DiskFile {
  readonly name: string;
  readonly kind: 'snapshot' | 'log';
  /** Its first and last transaction. Null for an empty snapshot. */
  readonly from: Zxid | null;
  readonly to: Zxid | null;
  readonly count: number;
}

/** The files on a disk: the newest snapshot, then the log files, oldest first. */
export function diskFiles({ snapshot, history, files }: Stable): readonly DiskFile[] {
  const zxidAt = (position: number): Zxid | null => at(history, position)?.zxid ?? null;
  const fileOf = (kind: DiskFile['kind'], zxid: Zxid, { from, to }: LogFile): DiskFile => ({
    // `log.100000001`: the hexadecimal zxid without its prefix (FileTxnLog, FileSnap).
    ...{ name: `${kind}.${hexZxid(zxid).slice(2)}`, kind, count: to - from },
    ...(to === from ? { from: null, to: null } : { from: zxidAt(from), to: zxidAt(to - 1) }),
  });
  return [
    fileOf('snapshot', snapshot.zxid, { from: 0, to: snapshot.length }),
    ...files.map((file) => fileOf('log', zxidAt(file.from) ?? noZxid, file)),
  ];
}
