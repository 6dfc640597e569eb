import type { LogEntry } from '../../engine/contract/story';
import { oncePer } from '../../engine/kernel/once-per';
import { sharedLength, type Vector } from '../../engine/kernel/vector';

interface DrawnLog {
  /** The setup of the run, and a name for everything else that the entries depend on. */
  readonly setup: object;
  readonly key: string;
  readonly log: Vector<unknown>;
  /** How many entries at its beginning are committed and on disk. */
  readonly settled: number;
  readonly length: number;
}

type Entries = readonly (LogEntry | null)[];

const latestIn = oncePer((_setup: object) => new Map<string, { readonly of: DrawnLog; readonly entries: Entries }>());

/** The entries of a row. It takes the settled ones from the row before, or each write would read a long log again. */
export function logEntries(of: DrawnLog, entryAt: (position: number) => LogEntry | null): Entries {
  const latest = latestIn(of.setup);
  const before = latest.get(of.key);
  const kept = before ? Math.min(before.of.settled, of.settled, sharedLength(before.of.log, of.log)) : 0;
  const entries = before?.entries.slice(0, kept) ?? [];
  while (entries.length < of.length) entries.push(entryAt(entries.length));
  latest.set(of.key, { of, entries });
  return entries;
}
