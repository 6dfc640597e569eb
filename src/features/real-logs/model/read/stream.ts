import type { Fact, LineRule, Quote } from '../system';

/** An event before it is known whose it is. The reader changes it in place, once for each repeat. */
export interface Entry {
  readonly rule: LineRule<Fact>;
  fact: Fact;
  /** The id in its line. */
  readonly id: string | null;
  /** Null if there was no stamp yet. */
  readonly at: number | null;
  until: number | null;
  count: number;
  readonly isCoarse: boolean;
  cause: string | null;
  readonly quotes: Quote[];
}

/** The entries of one system that have the same prefix in the same file. */
export interface Stream {
  entries: Entry[];
  /** The entries that take repeats, by their keys. */
  readonly open: Map<string, Entry>;
  readonly seen: Set<string>;
  lastAt: number | null;
  lastId: string | null;
  lastLine: number;
  /** The line of its latest start. */
  startLine: number;
  /** Whether its stamps have a date. Null before the first. */
  hasDate: boolean | null;
}

export const newStream = (): Stream => ({
  entries: [],
  open: new Map(),
  seen: new Set(),
  lastAt: null,
  lastId: null,
  lastLine: 0,
  startLine: 0,
  hasDate: null,
});

/** A server without a leader logs its attempts at least once a minute. */
export const longestPauseMs = 120_000;

/** A part of a text keeps the whole text in memory. Here that would be a chunk of the file for each event. */
export const copyOf = (text: string): string => ` ${text}`.slice(1);

/** Equal for entries that say the same. */
export const keyOf = ({ fact, cause }: Pick<Entry, 'fact' | 'cause'>): string =>
  `${fact.tookMs === undefined ? Object.values(fact).join() : fact.kind} ${cause}`;

/** Adds an entry, unless it repeats an earlier one. Returns whether the stream has grown. */
export function addEntry(stream: Stream, entry: Entry): boolean {
  const { rule, at, fact } = entry;
  const key = `${entry.id ?? stream.lastId} ${keyOf(entry)}`;
  // Overlapping downloads contain the same line twice.
  const timed = `${at} ${key}`;
  if (stream.seen.has(timed)) return false;
  const earlier = rule.repeats ? stream.open.get(key) : undefined;
  if (earlier !== undefined && Math.abs((at ?? 0) - (earlier.until ?? 0)) <= longestPauseMs) {
    earlier.count++;
    if ((at ?? 0) > (earlier.until ?? 0)) earlier.until = at;
    if ((fact.tookMs ?? 0) > (earlier.fact.tookMs ?? 0)) earlier.fact = fact;
    return false;
  }
  if (rule.isTurn || rule.isStart) stream.open.clear();
  if (rule.repeats) stream.open.set(key, entry);
  stream.seen.add(timed);
  stream.entries.push(entry);
  return true;
}

/**
 * Makes room in the older half of a stream, and returns how many entries it has dropped. Repeated details go first. The first
 * entry of each kind stays, because it can be all that a diagnosis has.
 */
export function thin(stream: Stream): number {
  const { entries } = stream;
  const older = entries.slice(0, entries.length >> 1);
  const firsts = new Set(
    new Map(older.toReversed().map((entry) => [`${entry.fact.kind} ${entry.cause}`, entry])).values(),
  );
  const essential = older.filter((entry) => !entry.rule.repeats || firsts.has(entry));
  const kept = essential.length < 0.8 * older.length ? essential : older.filter((entry) => firsts.has(entry));
  stream.entries = [...kept, ...entries.slice(older.length)];
  stream.open.clear();
  stream.seen.clear();
  return older.length - kept.length;
}
