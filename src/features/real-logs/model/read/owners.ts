import type { Series } from '../alarm-rules';
import { distinct } from '../log';
import { type Event, mixed } from '../system';
import { type Entry, keyOf } from './stream';

/** Threads log a little out of order. If time goes back further, another log begins. */
const jumpMs = 2000;

/** Decides whose each entry is. Only lines have a say, because the name of a file or a pod can be wrong. */
export function eventsOf(streams: readonly (readonly Entry[])[]): readonly Event[] {
  const earliest = streams.flat().reduce((first, { at }) => Math.min(first, at ?? first), Infinity);
  const seen = new Map<string, number>();
  const events: Event[] = [];
  // For each part, the earliest one with which it shares lines.
  const originals: number[] = [];
  for (const [part, entries] of streams.flatMap(partsOf).entries()) {
    const owners = ownersOf(entries, `${mixed}${part}`);
    const start = entries.find(({ at }) => at !== null)?.at ?? (earliest === Infinity ? 0 : earliest);
    const copied: number[] = [];
    for (const [i, entry] of entries.entries()) {
      const { fact, rule, at, until, count, isCoarse, cause, quotes } = entry;
      const by = owners[i] ?? mixed;
      // The same log can be in two files.
      const key = `${by} ${at} ${keyOf(entry)}`;
      // A stamp with whole seconds takes its fraction from the line before it, which the other file can lack.
      const second = isCoarse && at !== null ? `${by} ${Math.floor(at / 1000)}s ${keyOf(entry)}` : key;
      const original = seen.get(key) ?? (seen.get(second) === part ? undefined : seen.get(second));
      if (original !== undefined && original !== part && by !== mixed) copied.push(original);
      if (original !== undefined || (at === null && !rule.isTimeless)) continue;
      seen.set(key, part);
      if (isCoarse) seen.set(second, part);
      events.push({ by, part, at: at ?? start, until: until ?? start, count, isCoarse, cause, quotes, ...fact });
    }
    originals.push(originals[copied[sharedLines - 1] ?? part] ?? part);
  }
  return events.map((event) =>
    originals[event.part] === event.part ? event : { ...event, part: originals[event.part] ?? 0 },
  );
}

/** Two files with this many equal events are overlapping pieces of one log. */
const sharedLines = 3;

/** Finds the server that wrote a series of alarms, if the entries among and around them are all its own. */
export function ownerFinder(entries: readonly Entry[]): (series: Series) => string | null {
  const owners = partsOf(entries).flatMap((part) => ownersOf(part, mixed));
  const lines = entries.map(({ quotes }) => quotes[0]?.line ?? 0);
  return ({ quotes, lastLine, level }) => {
    const from = lines.findLastIndex((line) => line <= (quotes[0]?.line ?? 0));
    const next = lines.findIndex((line) => line >= lastLine);
    // A panic has no stamp, so it comes after the end of its process. The next one could not start after a fatal line.
    const to = level === 'fatal' && entries[next - 1]?.fact.kind === 'end' ? next - 1 : next;
    const owner = owners[from] ?? mixed;
    const other = owners.findIndex((each, i) => i > from && each !== owner);
    return owner === mixed || (other >= 0 && (to < 0 || other <= to)) ? null : owner;
  };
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
  const working = workingIn(entries);
  if (working.length > 1) return successiveOwners(entries) ?? entries.map(({ id }) => id ?? mixed);
  let current = working[0] ?? firstOwner(entries) ?? nameless;
  return entries.map(({ id, rule }) => {
    current = id ?? (rule.isStart ? working[0] : undefined) ?? current;
    return current;
  });
}

/** A start with a wrong id fails at once, and does not make it another server's log. */
const workingIn = (entries: readonly Entry[]): readonly string[] =>
  idsIn(entries.filter(({ rule }) => (rule.repeats === true || rule.isTurn === true) && !rule.isWeak));

/** A server can get another id at a start. Null unless each process has one id, and no id comes back. */
function successiveOwners(entries: readonly Entry[]): readonly string[] | null {
  const runs: Entry[][] = [];
  let isOpening = false;
  for (const [i, entry] of entries.entries()) {
    const isFirst = entries[i - 1]?.fact.kind === 'end';
    if (i === 0 || isFirst || (entry.rule.isStart && !isOpening)) runs.push([]);
    isOpening = !entry.rule.isStart && (isOpening || isFirst);
    runs.at(-1)?.push(entry);
  }
  const ids = runs.map(idsIn);
  const changes = ids.flat().filter((id, i, all) => id !== all[i - 1]);
  if (ids.some(({ length }) => length > 1) || distinct(changes).length < changes.length) return null;
  return runs.flatMap((run, i) => run.map(() => ids[i]?.[0] ?? mixed));
}

/** The id in the lines before the first restart. */
function firstOwner(entries: readonly Entry[]): string | undefined {
  const restart = entries.findIndex(({ rule }, i) => i > 0 && rule.isStart);
  const ids = idsIn(restart < 0 ? entries : entries.slice(0, restart));
  return ids.length > 1 ? mixed : ids[0];
}
