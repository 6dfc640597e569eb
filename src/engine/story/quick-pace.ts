import type { Instant } from '../kernel/ids';
import { lowerBound, slice } from '../kernel/vector';
import { type Busy, busyIn, overlaps } from './busy-times';
import { type KeyScene, restingScene } from './key-scenes';
import { type Interval, idleAbove, type Leg, legsOfScene, roundsOf } from './pacing';
import type { PacedReading, ReadingTime } from './reading';
import type { Telling } from './telling';

/** The seconds of a message with a usual latency. */
export const flightSeconds = 0.9;
/** A message that only repeats the last one on its link takes this share of that, or futile retries would fill a long wait. */
const repeatShare = 0.5;
export const shortestSentence = 2.2;
/** A last sentence that stays needs no time to read, but its chapter needs a length on the slider and the time line. */
const shortestEnd = 0.9;
/** The most seconds for a short gap between messages, such as a disk write. */
const gapSeconds = 0.4;
/** A wait without heartbeats gets this share of the time that it has when every step is explained. */
const waitShare = 0.5;

export interface QuickRun {
  readonly telling: Telling;
  readonly keys: readonly KeyScene[];
  /** Where the page opens the run. The sentence that shows there gets its time from then on. */
  readonly start?: number;
  readonly end: Instant;
  /** A normal latency. */
  readonly usual: number;
}

export interface TimedLeg extends Leg {
  readonly seconds: number;
  /** Whether neither a message nor a heartbeat flies. */
  readonly isStill: boolean;
}

/** The clock that the messages set. Each key sentence still gets its time to read. */
export function quickPace({ telling, keys, start = 0, end, usual }: QuickRun, timeOf: ReadingTime): PacedReading {
  const rounds = roundsOf(slice(telling.pulses), usual);
  const busy = busyIn(telling, usual);
  const gaps = keys.map((key, i) => gapsIn({ from: key.at, to: keys[i + 1]?.at ?? end }, telling));
  const legs = keys.flatMap((key, i) => {
    const own = legsOfScene(gaps[i] ?? [], rounds, usual).flat();
    const stays = i === keys.length - 1 && restingScene(key).claim.says === key.claim.says;
    const all = own.filter(({ from, to }) => to > from).map((leg) => timed(leg, busy, usual));
    const skipped = Math.max(
      0,
      all.findIndex(({ from }) => from >= start),
    );
    const least = stays ? shortestEnd : Math.max(shortestSentence, timeOf(key));
    return [...all.slice(0, skipped), ...lengthened(all.slice(skipped), least)];
  });
  const seconds = [0];
  for (const leg of legs) seconds.push((seconds.at(-1) ?? 0) + leg.seconds);
  const scale = { seconds, instants: [keys[0]?.at ?? end, ...legs.map(({ to }) => to)] };
  return {
    ...scale,
    watching: scale,
    squeezed: gaps.flat().filter(({ from, to }) => to - from > idleAbove * usual),
    rushes: legs.filter(({ kind }) => kind === 'rush'),
  };
}

/** Makes the legs last at least this long. If possible, the extra time goes where nothing flies. */
export function lengthened(legs: readonly TimedLeg[], leastSeconds: number): readonly TimedLeg[] {
  const lacking = leastSeconds - sumOf(legs);
  if (lacking <= 0) return legs;
  const still = legs.filter(({ isStill }) => isStill);
  const slowed = new Set(still.length > 0 ? still : legs);
  const factor = 1 + lacking / sumOf([...slowed]);
  return legs.map((leg) => (slowed.has(leg) ? { ...leg, seconds: leg.seconds * factor } : leg));
}

const sumOf = (legs: readonly TimedLeg[]): number => legs.reduce((sum, { seconds }) => sum + seconds, 0);

function timed(leg: Leg, busy: Busy, usual: number): TimedLeg {
  const flying = (flightSeconds * (leg.to - leg.from)) / usual;
  if (overlaps(busy.withNews, leg)) return { ...leg, seconds: flying, isStill: false };
  if (overlaps(busy.withAny, leg)) return { ...leg, seconds: flying * repeatShare, isStill: false };
  const least = leg.least * (leg.kind === 'wait' ? waitShare : 1);
  return { ...leg, seconds: Math.max(least, Math.min(flying, gapSeconds)), isStill: leg.kind !== 'round' };
}

/** Splits a time at the steps that can change the page. */
function gapsIn({ from, to }: Interval, { beats }: Telling): readonly Interval[] {
  const first = lowerBound(beats, (beat) => beat > from);
  const ends = [
    ...slice(
      beats,
      first,
      lowerBound(beats, (beat) => beat >= to),
    ),
    to,
  ];
  return ends.map((end, i) => ({ from: ends[i - 1] ?? from, to: end }));
}
