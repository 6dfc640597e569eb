import type { Disk } from '../../../engine/kernel/world';
import { lastZxidOf } from '../model/data/database';
import type { ServerContext, Stable, ZooKeeper } from '../model/state';
import { hexZxid, shortZxid, type Zxid } from '../model/zxid';

/** Where a value is: in memory, in the next write, in the current write, or safely on disk. */
export type Place = 'memory' | 'next' | 'writing' | 'durable';

export interface DiskColumn {
  readonly place: Place;
  readonly stable: Stable;
}

/** The existing versions of a server's durable state, from memory to disk. */
export function diskColumns(disk: Disk<ZooKeeper>, context: ServerContext | null): readonly DiskColumn[] {
  const columns: DiskColumn[] = [];
  if (context !== null) columns.push({ place: 'memory', stable: context.stable });
  if (disk.next !== null) columns.push({ place: 'next', stable: disk.next.stable });
  if (disk.writing !== null) columns.push({ place: 'writing', stable: disk.writing.stable });
  return [...columns, { place: 'durable', stable: disk.stable }];
}

/** One value in all places. `differs` means that a crash would change it. */
export interface DiskRow {
  readonly key: 'acceptedEpoch' | 'currentEpoch' | 'lastZxid' | 'transactions' | 'snapshot' | 'logFiles';
  readonly cells: readonly {
    readonly place: Place;
    readonly text: string;
    readonly long: string | null;
    readonly differs: boolean;
  }[];
}

type Reading = { readonly text: string; readonly long: string | null };

const readings: Readonly<Record<DiskRow['key'], (stable: Stable) => Reading>> = {
  acceptedEpoch: ({ acceptedEpoch }) => plain(acceptedEpoch),
  currentEpoch: ({ currentEpoch }) => plain(currentEpoch),
  lastZxid: (stable) => zxidReading(lastZxidOf(stable)),
  transactions: ({ history }) => plain(history.length),
  snapshot: ({ snapshot }) => zxidReading(snapshot.zxid),
  logFiles: ({ files }) => plain(files.length),
};

const plain = (value: number): Reading => ({ text: String(value), long: null });
const zxidReading = (zxid: Zxid): Reading => ({ text: shortZxid(zxid), long: hexZxid(zxid) });

export function diskRows(columns: readonly DiskColumn[]): readonly DiskRow[] {
  const durable = columns.at(-1)?.stable;
  const keys = Object.keys(readings) as readonly DiskRow['key'][];
  return keys.map((key) => ({
    key,
    cells: columns.map(({ place, stable }) => {
      const reading = readings[key](stable);
      return { place, ...reading, differs: durable !== undefined && reading.text !== readings[key](durable).text };
    }),
  }));
}
