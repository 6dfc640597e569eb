import { groupBy } from '../../../engine/kernel/group-by';
import { logLimits } from './limits';
import { linesOf } from './log';
import type { Event } from './system';

/** One end of a message. For the sender, `event` is the earliest line after which it can have left. */
export interface Message {
  /** The same at both ends. */
  readonly key: string;
  readonly isSent: boolean;
  readonly event: Event;
  /** If not, its sender can have sent an equal one before its log begins. */
  readonly isUnique: boolean;
}

export interface Clock {
  /** How far it is ahead. */
  readonly offsetMs: number;
  /** If not, the messages show only that the offset is at least this large. */
  readonly isMeasured: boolean;
  /** How far apart the offsets are that the messages allow. */
  readonly spreadMs: number;
  readonly lines: readonly number[];
}

/** The clock of the receiver is at most this far ahead of the clock of the sender. */
interface Bound {
  readonly sent: Event;
  readonly received: Event;
  readonly mostMs: number;
}

type Distances = readonly (readonly number[])[];

/** A thread can send before another one has logged why. */
const slackMs = 100;

/** The offsets of the clocks, because no message arrives before it is sent. A server has none if no message links it to the others, or if they contradict each other. */
export function clocksOf(servers: readonly string[], messages: readonly Message[]): ReadonlyMap<string, Clock> {
  const ids = servers.slice(0, logLimits.servers);
  const links = groupBy(boundsOf(messages), ({ sent, received }) => `${sent.by} ${received.by}`);
  const tightest = ids.map((a) => ids.map((b) => tightestOf(links.get(`${a} ${b}`), links.get(`${b} ${a}`))));
  const direct = tightest.map((row, a) => row.map((bound, b) => (a === b ? 0 : (bound?.mostMs ?? Infinity))));
  const paths = shortestPaths(direct) ?? shortestPaths(withoutUnconfirmed(direct)) ?? direct;
  const areUnique = messages.every(({ isUnique }) => isUnique);
  const most = (a: number, b: number): number => paths[a]?.[b] ?? Infinity;
  const isLinked = (a: number, b: number): boolean => Math.min(most(a, b), most(b, a)) < Infinity;
  // The clock that most others agree with is the right one.
  const support = (a: number): number =>
    ids.filter((_, b) => isLinked(a, b) && Math.min(most(a, b), most(b, a)) >= -slackMs).length +
    ids.filter((_, b) => isLinked(a, b)).length * ids.length;
  const order = [...ids.keys()].sort((a, b) => support(b) - support(a));
  const offsets = new Map(order.slice(0, 1).map((first) => [first, 0]));
  const [unknown, rough] = [new Set<number>(), new Set<number>()];
  const spreads = new Map<number, number>();
  for (const _ of order) {
    const next = order.find(
      (b) => !offsets.has(b) && !unknown.has(b) && [...offsets.keys()].some((a) => isLinked(a, b)),
    );
    if (next === undefined) break;
    const low = Math.max(...[...offsets].map(([a, offset]) => offset - most(next, a)));
    const high = Math.min(...[...offsets].map(([a, offset]) => offset + most(a, next)));
    spreads.set(next, Math.abs(high - low));
    if (low <= slackMs && high >= -slackMs) offsets.set(next, 0);
    else if (isNarrow(low, high)) offsets.set(next, Math.round((low + high) / 2));
    else if (areUnique && low < high) {
      offsets.set(next, low > 0 ? low : high);
      rough.add(next);
    } else unknown.add(next);
  }
  const linesAbout = (a: number): readonly number[] =>
    linesOf(
      ids.flatMap((_, b) => [tightest[a]?.[b], tightest[b]?.[a]].flatMap((it) => (it ? [it.sent, it.received] : []))),
    );
  return new Map(
    [...offsets].map(([a, offsetMs]) => [
      ids[a] ?? '',
      { offsetMs, isMeasured: !rough.has(a), spreadMs: spreads.get(a) ?? 0, lines: linesAbout(a) },
    ]),
  );
}

/** Whether two bounds fit together, and so closely that their middle is the offset. Whole seconds leave two seconds open. */
const isNarrow = (low: number, high: number): boolean =>
  low <= high + 2 * slackMs && high - low <= Math.max(2500, Math.min(Math.abs(low), Math.abs(high)) / 10);

/** Drops the bounds that exclude equal clocks, unless a message in the other direction shows the same offset. */
const withoutUnconfirmed = (direct: Distances): Distances =>
  direct.map((row, a) =>
    row.map((most, b) => (most >= -slackMs || isNarrow(-(direct[b]?.[a] ?? Infinity), most) ? most : Infinity)),
  );

/** Equal messages cannot be told apart, so only the first that was sent is safe. */
function boundsOf(messages: readonly Message[]): readonly Bound[] {
  const inOrder = messages.toSorted((a, b) => a.event.at - b.event.at);
  return [...groupBy(inOrder, ({ key }) => key).values()].flatMap((ends) => {
    const sent = ends.find(({ isSent }) => isSent)?.event;
    if (sent === undefined) return [];
    const arrivals = ends.flatMap(({ isSent, event }) => (isSent || event.by === sent.by ? [] : event));
    const lasts = new Map(arrivals.map(({ by, until }) => [by, until]));
    return arrivals.map((received) => {
      // If one arrives in time, those that seem too early can be from before the log of the sender.
      const at =
        [received.at, lasts.get(received.by) ?? received.at].find((time) => time >= sent.at - slackMs) ?? received.at;
      return { sent, received, mostMs: at + (received.isCoarse ? 1000 : 0) - sent.at };
    });
  });
}

/**
 * The tightest bound of one direction. If a log begins late, a message can be taken for a later one, and the two directions
 * contradict each other. Then the offset that fits most bounds decides, and the other bounds are dropped.
 */
function tightestOf(forth: readonly Bound[] = [], back: readonly Bound[] = []): Bound | undefined {
  const uppers = forth.toSorted((a, b) => a.mostMs - b.mostMs);
  const lowers = back.map(({ mostMs }) => -mostMs - slackMs).sort((a, b) => a - b);
  let [best, fewest, below] = [uppers[0], Infinity, 0];
  for (const [dropped, upper] of uppers.entries()) {
    while ((lowers[below] ?? Infinity) <= upper.mostMs) below++;
    const broken = dropped + lowers.length - below;
    // In a tie, the bound that allows equal clocks wins.
    if (broken < fewest || (broken === fewest && (best?.mostMs ?? 0) < -slackMs)) [best, fewest] = [upper, broken];
  }
  return best;
}

/** Floyd and Warshall. Null with a negative circle, in which the bounds contradict each other. */
function shortestPaths(direct: Distances): Distances | null {
  let paths = direct;
  for (const via of direct.keys()) {
    const onward = paths[via] ?? [];
    paths = paths.map((row) => row.map((most, b) => Math.min(most, (row[via] ?? Infinity) + (onward[b] ?? Infinity))));
  }
  return paths.some((row, a) => (row[a] ?? 0) < 0) ? null : paths;
}
