import { firstIndex } from '../kernel/first-index';
import type { Instant } from '../kernel/ids';
import type { ChangedVote } from '../story/changed-votes';
import type { Leg } from '../story/pacing';

export interface TimedLeg extends Leg {
  readonly seconds: number;
  /** Whether neither a message nor a heartbeat flies. */
  readonly isStill: boolean;
}

/** The share of its time that a leg keeps, however much it hurries. */
const leastShare = { messages: 0.5, heartbeats: 0.35, still: 0.15 };
/** The most seconds before the first message of an opening leaves. */
const openingWait = 0.1;
/** The most seconds that the messages of an opening keep the user from its second sentence. */
const longestOpening = 5.4;

/** Makes the legs last at least this long. If possible, the extra time goes where nothing flies. */
export function lengthened(legs: readonly TimedLeg[], leastSeconds: number): readonly TimedLeg[] {
  const lacking = leastSeconds - sumOf(legs);
  if (lacking <= 0) return legs;
  const still = legs.filter(({ isStill }) => isStill);
  const slowed = new Set(still.length > 0 ? still : legs);
  const factor = 1 + lacking / sumOf([...slowed]);
  return legs.map((leg) => (slowed.has(leg) ? scaled(leg, factor) : leg));
}

/** Brings the legs as near to this length as the eye can follow. */
export function shortened(legs: readonly TimedLeg[], mostSeconds: number): readonly TimedLeg[] {
  const excess = sumOf(legs) - mostSeconds;
  if (excess <= 0) return legs;
  const haste = Math.min(1, excess / sumOf(legs.map((leg) => scaled(leg, spareShare(leg)))));
  return legs.map((leg) => scaled(leg, 1 - haste * spareShare(leg)));
}

/** Makes the legs last at most this long, even if the eye cannot follow each message. */
export const rushed = (legs: readonly TimedLeg[], mostSeconds: number): readonly TimedLeg[] =>
  sumOf(legs) > mostSeconds ? lasting(legs, mostSeconds) : legs;

/** Makes the legs in which nothing flies last at most this long together. */
export function withShortPauses(legs: readonly TimedLeg[], mostSeconds: number): readonly TimedLeg[] {
  const factor = mostSeconds / sumOf(legs.filter(({ isStill }) => isStill));
  return factor < 1 ? legs.map((leg) => (leg.isStill ? scaled(leg, factor) : leg)) : legs;
}

/** Like `lengthened`, but the first message leaves at once, and all that follows changes its speed alike. */
export function lengthenedInMotion(legs: readonly TimedLeg[], leastSeconds: number): readonly TimedLeg[] {
  const first = legs.findIndex(({ isStill }) => !isStill);
  if (first < 0) return lengthened(legs, leastSeconds);
  const [waiting, moving] = [legs.slice(0, first), legs.slice(first)];
  const wait = Math.min(openingWait, sumOf(waiting));
  return [
    ...lasting(waiting, wait),
    ...lasting(moving, Math.max(leastSeconds - wait, Math.min(longestOpening, sumOf(moving)))),
  ];
}

/** Gives each changed vote its time, even if that begins under an earlier sentence. Each list has the legs of one sentence. */
export function withTimeForVotes(
  sentences: readonly (readonly TimedLeg[])[],
  changes: readonly ChangedVote[],
): readonly (readonly TimedLeg[])[] {
  const legs = sentences.flat();
  const indexAt = (when: Instant): number => firstIndex(legs, ({ from }) => from >= when);
  const longer = new Map<TimedLeg | undefined, TimedLeg>();
  for (const { from, to, least } of changes) {
    const before = legs.slice(indexAt(from), indexAt(to));
    for (const [i, leg] of lengthened(before, least).entries()) longer.set(before[i], leg);
  }
  return sentences.map((own) => own.map((leg) => longer.get(leg) ?? leg));
}

const spareShare = ({ isStill, kind }: TimedLeg): number =>
  1 - (isStill ? leastShare.still : kind === 'round' ? leastShare.heartbeats : leastShare.messages);

function lasting(legs: readonly TimedLeg[], seconds: number): readonly TimedLeg[] {
  const factor = seconds / sumOf(legs);
  return legs.map((leg) => scaled(leg, factor));
}

const scaled = (leg: TimedLeg, factor: number): TimedLeg => ({ ...leg, seconds: leg.seconds * factor });
const sumOf = (legs: readonly TimedLeg[]): number => legs.reduce((sum, { seconds }) => sum + seconds, 0);
