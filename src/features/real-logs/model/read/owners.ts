import { distinct } from '../log';
import { type Event, mixed } from '../system';
import { type Entry, keyOf } from './stream';

/** Threads log a little out of order. If time goes back further, another log begins. */
const jumpMs = 2000;

/** Decides whose each entry is. Only lines have a say, because the name of a file or a pod can be wrong. */
export function eventsOf(streams: readonly (readonly Entry[])[]): readonly Event[] {
  const earliest = streams.flat().reduce((first, { at }) => Math.min(first, at ?? first), Infinity);
  const seen = new Set<string>();
  const events: Event[] = [];
  for (const [part, entries] of streams.flatMap(partsOf).entries()) {
    const owners = ownersOf(entries, `${mixed}${part}`);
    const start = entries.find(({ at }) => at !== null)?.at ?? (earliest === Infinity ? 0 : earliest);
    for (const [i, entry] of entries.entries()) {
      const { fact, rule, at, until, count, isCoarse, cause, quotes } = entry;
      const by = owners[i] ?? mixed;
      // The same log can be in two files.
      const key = `${by} ${at} ${keyOf(entry)}`;
      if (seen.has(key) || (at === null && !rule.isTimeless)) continue;
      seen.add(key);
      events.push({ by, part, at: at ?? start, until: until ?? start, count, isCoarse, cause, quotes, ...fact });
    }
  }
  return events;
}

function partsOf(entries: readonly Entry[]): readonly (readonly Entry[])[] {
  const parts: Entry[][] = [];
  for (const [i, entry] of entries.entries()) {
    const isNew = i === 0 || (entry.at ?? Infinity) < (entries[i - 1]?.at ?? -Infinity) - jumpMs;
    if (isNew) parts.push([]);
    parts.at(-1)?.push(entry);
  }
  return parts;
}

const idsIn = (entries: readonly Entry[]): readonly string[] =>
  distinct(entries.map(({ id }) => id)).filter((id) => id !== null);

/** A line without an id has that of the other lines of its process. If the lines of several servers are mixed, it has none. */
function ownersOf(entries: readonly Entry[], nameless: string): readonly string[] {
  // A start with a wrong id fails at once, and does not make it another server's log.
  const isAtWork = ({ rule }: Entry): boolean => rule.repeats === true || rule.isTurn === true;
  const working = idsIn(entries.filter((entry) => isAtWork(entry) && !entry.rule.isWeak));
  if (working.length > 1) return entries.map(({ id }) => id ?? mixed);
  let current = working[0] ?? firstOwner(entries) ?? nameless;
  return entries.map(({ id, rule }) => {
    current = id ?? (rule.isStart ? working[0] : undefined) ?? current;
    return current;
  });
}

/** The id in the lines before the first restart. */
function firstOwner(entries: readonly Entry[]): string | undefined {
  const restart = entries.findIndex(({ rule }, i) => i > 0 && rule.isStart);
  const ids = idsIn(restart < 0 ? entries : entries.slice(0, restart));
  return ids.length > 1 ? mixed : ids[0];
}
