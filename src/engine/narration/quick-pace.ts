import { firstIndex } from '../kernel/first-index';
import type { Instant } from '../kernel/ids';
import { lowerBound, slice } from '../kernel/vector';
import type { ChangedVote } from '../story/changed-votes';
import { type Interval, idleAbove, type Leg, legsOfScene, roundsOf } from '../story/pacing';
import type { PacedReading, ReadingTime } from '../story/reading';
import type { Telling } from '../story/telling';
import { type Busy, busyIn, overlaps } from './busy-times';
import { type KeyScene, restingScene } from './key-scenes';
import {
  lengthened,
  lengthenedInMotion,
  rushed,
  shortened,
  type TimedLeg,
  withShortPauses,
  withTimeForVotes,
} from './timed-legs';

/** The seconds of a message with a usual latency. */
export const flightSeconds = 0.9;
/** A message that only repeats the last one on its link takes this share of that, or futile retries would fill a long wait. */
const repeatShare = 0.5;
export const shortestSentence = 2.2;
/** A last sentence that stays needs no time to read, but its chapter needs a length on the slider and the time line. */
const shortestEnd = 0.9;
const longestRush = 4;
/** The most seconds for a short gap between messages, such as a disk write. */
const gapSeconds = 0.4;
/** Under loss or with slow disks, one sentence can have dozens of such gaps. */
const longestPauses = 8;
/** A wait without heartbeats gets this share of the time that it has when every step is explained. */
const waitShare = 0.5;

export interface RunToPace {
  readonly telling: Telling;
  readonly keys: readonly KeyScene[];
  readonly changes?: readonly ChangedVote[];
  /** Where the page opens the run. The sentence that shows there gets its time from then on. */
  readonly start?: number;
  /** Whether the first message after `start` leaves at once. */
  readonly opensInMotion?: boolean;
  /** The scene that follows the last key sentence. */
  readonly restsOn?: typeof restingScene;
  readonly end: Instant;
  /** A normal latency. */
  readonly usual: number;
}

/** The clock that the messages set. Each key sentence still gets its time to read, and each changed vote its time to be seen. */
export function quickPace(run: RunToPace, timeOf: ReadingTime): PacedReading {
  const { telling, keys, changes = [], start = 0, opensInMotion = false, end, usual } = run;
  const rounds = roundsOf(slice(telling.pulses), usual);
  const busy = busyIn(telling, usual);
  const gaps = keys.map((key, i) => gapsIn({ from: key.at, to: keys[i + 1]?.at ?? end }, telling, busy));
  const toRead = (key: KeyScene): number => Math.max(shortestSentence, timeOf(key));
  const hurried = keys.map((key, i) => {
    const own = legsOfScene(gaps[i] ?? [], rounds, usual).flat();
    const all = withShortPauses(
      own.filter(({ from, to }) => to > from).map((leg) => timed(leg, busy, usual)),
      longestPauses,
    );
    return key.isBrief ? shortened(all, toRead(key)) : all;
  });
  const spaced = withTimeForVotes(hurried, changes);
  const legs = keys.flatMap((key, i) => {
    const all = rushed(spaced[i] ?? [], key.isRushed ? longestRush : Number.POSITIVE_INFINITY);
    const stays = i === keys.length - 1 && (run.restsOn ?? restingScene)(key).claim.says === key.claim.says;
    const skipped = Math.max(
      0,
      all.findIndex(({ from }) => from >= start),
    );
    const lengthen = opensInMotion && all[skipped]?.from === start ? lengthenedInMotion : lengthened;
    return [...all.slice(0, skipped), ...lengthen(all.slice(skipped), stays ? shortestEnd : toRead(key))];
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

function timed(leg: Leg, busy: Busy, usual: number): TimedLeg {
  const flying = (flightSeconds * (leg.to - leg.from)) / usual;
  if (overlaps(busy.withNews, leg)) return { ...leg, seconds: flying, isStill: false };
  if (overlaps(busy.withAny, leg)) return { ...leg, seconds: flying * repeatShare, isStill: false };
  const least = leg.least * (leg.kind === 'wait' ? waitShare : 1);
  return { ...leg, seconds: Math.max(least, Math.min(flying, gapSeconds)), isStill: leg.kind !== 'round' };
}

/**
 * Splits a time at the steps that can change the page, and where messages begin to fly. A heartbeat with news leaves at no such step,
 * and the whole wait before it would pass at the speed of a message.
 */
function gapsIn({ from, to }: Interval, { beats }: Telling, { withAny }: Busy): readonly Interval[] {
  const first = lowerBound(beats, (beat) => beat > from);
  const steps = slice(
    beats,
    first,
    lowerBound(beats, (beat) => beat >= to),
  );
  const starts = withAny.slice(
    firstIndex(withAny, (time) => time.from > from),
    firstIndex(withAny, (time) => time.from >= to),
  );
  const ends = [...new Set([...steps, ...starts.map((time) => time.from), to])].sort((a, b) => a - b);
  return ends.map((end, i) => ({ from: ends[i - 1] ?? from, to: end }));
}
