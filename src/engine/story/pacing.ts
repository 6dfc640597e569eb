import { firstIndex } from '../kernel/first-index';
import { type Instant, instant } from '../kernel/ids';
import type { Pulse } from './telling';

export interface Interval {
  readonly from: Instant;
  readonly to: Instant;
}

/** A part of a run in which the clock has one speed. */
export interface Leg extends Interval {
  /** `round`: heartbeats fly. `lull`: the next round is due. `rush`: a wait with more rounds than anybody wants to watch. */
  readonly kind: 'news' | 'round' | 'lull' | 'wait' | 'rush';
  /** The seconds that the eye needs to follow it. */
  readonly least: number;
}

/** A gap of more than this many latencies is idle time. */
export const idleAbove = 8;

const seconds = { flight: 0.6, longestRound: 1.8, lull: 0.8, wait: 2.4, allWaits: 4 };

/** Groups heartbeats and their answers into rounds, which never overlap. `usual` is a normal latency. */
export function roundsOf(pulses: Iterable<Pulse>, usual: number): readonly Interval[] {
  const rounds: { from: Instant; to: Instant }[] = [];
  const links = new Set<string>();
  // A heartbeat on a slow link is visible without a slower clock.
  const quick = [...pulses].filter(({ sentAt, at }) => at - sentAt <= idleAbove * usual);
  for (const { from, to, sentAt, at } of quick.sort((a, b) => a.sentAt - b.sentAt)) {
    const [round, link] = [rounds.at(-1), `${from} ${to}`];
    if (round !== undefined && sentAt <= round.to + usual && (!links.has(link) || sentAt === round.from))
      round.to = instant(Math.max(round.to, at));
    else {
      if (round !== undefined) round.to = instant(Math.min(round.to, sentAt));
      rounds.push({ from: sentAt, to: at });
      links.clear();
    }
    links.add(link);
  }
  return rounds;
}

const overlap = (a: Interval, b: Interval): boolean => a.from < b.to && b.from < a.to;

/** Of more rounds than this, a sentence shows only the first and the last. */
const mostRounds = 3;

/** The legs of each gap between the events of one sentence. */
export function legsOfScene(gaps: readonly Interval[], rounds: readonly Interval[], usual: number): readonly Leg[][] {
  const scene = { from: gaps[0]?.from ?? instant(0), to: gaps.at(-1)?.to ?? instant(0) };
  const own = rounds.slice(
    firstIndex(rounds, ({ to }) => to > scene.from),
    firstIndex(rounds, ({ from }) => from >= scene.to),
  );
  const whole = own.filter(({ from }) => from >= scene.from);
  const skipped = whole.length > mostRounds ? whole.slice(1, -1) : [];
  const unwatched = new Set(skipped);
  const watched = own.filter((round) => !unwatched.has(round));
  const legs = gaps.map((gap) => legsOf(gap, watched, usual, skipped));
  // Retries that cannot succeed would keep one sentence for minutes.
  const isWait = ({ kind }: Leg): boolean => kind === 'wait' || kind === 'rush';
  const waited = legs.flat().reduce((sum, leg) => sum + (isWait(leg) ? leg.least : 0), 0);
  const share = Math.min(1, seconds.allWaits / waited);
  return legs.map((some) => some.map((leg) => (isWait(leg) ? { ...leg, least: leg.least * share } : leg)));
}

/** Splits a gap without news at the rounds that the user watches. */
export function legsOf(
  gap: Interval,
  watched: readonly Interval[],
  usual: number,
  skipped: readonly Interval[] = [],
): Leg[] {
  const legs: Leg[] = [];
  const waitUntil = (to: Instant, isRoundNext: boolean): void => {
    const from = legs.at(-1)?.to ?? gap.from;
    const idle = (to - from) / usual / idleAbove;
    if (to - from > 2 * usual && skipped.some((round) => overlap(round, { from, to })))
      legs.push({ from, to, kind: 'rush', least: seconds.wait * Math.min(1, idle / 3) });
    else if (isRoundNext) legs.push({ from, to, kind: 'lull', least: seconds.lull * Math.min(1, idle) });
    else if (idle > 1) legs.push({ from, to, kind: 'wait', least: seconds.wait * Math.min(1, idle / 3) });
    else legs.push({ from, to, kind: 'news', least: 0 });
  };
  for (const round of watched.filter((each) => overlap(each, gap))) {
    const [from, to] = [instant(Math.max(round.from, gap.from)), instant(Math.min(round.to, gap.to))];
    if (from > (legs.at(-1)?.to ?? gap.from)) waitUntil(from, true);
    const length = round.to - round.from;
    const whole = Math.min(seconds.flight * Math.max(1, length / usual), seconds.longestRound);
    legs.push({ from, to, kind: 'round', least: (whole * (to - from)) / length });
  }
  const isRoundNext = watched.some(({ from }) => from === gap.to);
  if (legs.at(-1)?.to !== gap.to) waitUntil(gap.to, isRoundNext);
  return legs;
}
