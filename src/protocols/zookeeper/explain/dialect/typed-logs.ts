import { counterOf, epochOf, noZxid, parseZxid, shortZxid, type Zxid, zxidOf } from '../../model/zxid';
import { countersUpTo, mostFilledIn } from '../left-out-zxids';
import { maxLog, zxidsIn } from './disk-reader';

type Words = readonly string[];

/** The entries of typed logs, as `epoch.counter`. A single zxid is the last one of its log, and gets a past that fits the others. */
export function entriesOf(rows: readonly Words[]): readonly Words[] {
  const whole = rows
    .filter((words) => lastZxidIn(words) === null)
    .map((words) => spelledOut(words).flatMap((word) => parseZxid(word) ?? []));
  const known = [...new Set([...whole.flat(), ...rows.flatMap((words) => lastZxidIn(words) ?? [])])].toSorted(
    (a, b) => a - b,
  );
  return rows.map((words) => {
    const last = lastZxidIn(words);
    return last === null ? spelledOut(words) : logUpTo(last, whole, known).map(shortZxid);
  });
}

const lastZxidIn = ([word = '0', ...others]: Words): Zxid | null =>
  others.length > 0 ? null : word === '0' ? noZxid : parseZxid(word);

/** It stops once the log is too long, because a few ranges can have millions of entries. */
function spelledOut(words: Words): Words {
  const entries: string[] = [];
  for (const word of words) if (entries.length <= maxLog) entries.push(...(zxidsIn(word)?.map(shortZxid) ?? [word]));
  return entries;
}

/** All logs with an epoch agree on the writes before it. If no whole log shows those, the epoch follows the newest older zxid. */
function logUpTo(last: Zxid, whole: readonly (readonly Zxid[])[], known: readonly Zxid[]): readonly Zxid[] {
  const epoch = epochOf(last);
  const isOlder = (zxid: Zxid): boolean => epochOf(zxid) < epoch;
  const isOwn = (zxid: Zxid): boolean => epochOf(zxid) === epoch && counterOf(zxid) > 0;
  const before = known.findLast(isOlder);
  const past =
    whole.find((log) => log.some(isOwn))?.filter(isOlder) ??
    (before === undefined ? [] : logUpTo(before, whole, known));
  const typed = known.filter(isOwn).map(counterOf);
  // Real servers have high counters. The writes before the oldest typed one make no difference.
  const isOldest = past.length === 0 && (isOwn(known[0] ?? noZxid) || whole.some((log) => log.some(isOwn)));
  const start = isOldest && typed.some((counter) => counter > mostFilledIn) ? (typed[0] ?? 1) - 1 : 0;
  const counters = typed
    .filter((counter) => counter <= counterOf(last))
    .flatMap((counter, i) => countersUpTo(typed[i - 1] ?? start, counter, maxLog / known.length));
  return [...past, ...counters.map((counter) => zxidOf(epoch, counter))];
}

interface ServerLog {
  readonly zxids: readonly Zxid[];
  readonly isVoter: boolean;
}

/**
 * The current epoch that each log suggests. A leader writes only once a majority has its history and its epoch.
 * So if only a minority has writes of the newest epoch, the voters with exactly that history are in the epoch too.
 */
export function currentEpochsOf(logs: readonly ServerLog[]): readonly number[] {
  const servers = logs.map((log) => ({ ...log, last: newestOf(log.zxids) }));
  const newest = newestOf(servers.map(({ last }) => last));
  const isOlder = (zxid: Zxid): boolean => epochOf(zxid) < epochOf(newest);
  const historyEnd = newestOf(servers.find(({ last }) => last === newest)?.zxids.filter(isOlder) ?? []);
  const voters = servers.filter(({ isVoter }) => isVoter);
  const needsMore = counterOf(newest) > 0 && 2 * voters.filter(({ last }) => isOlder(last)).length >= voters.length;
  return servers.map(({ last, isVoter }) => epochOf(needsMore && isVoter && last === historyEnd ? newest : last));
}

// biome-ignore lint/complexity/useMathMinMax: `Math.max` would lose the type Zxid
const newestOf = (zxids: readonly Zxid[]): Zxid => zxids.reduce((a, b) => (b > a ? b : a), noZxid);
