import type { MessageId } from '../../engine/kernel/ids';
import { areaOf, distanceFlown, type Flight, gapBetween } from './flights';

/** A message that could have a label. */
export interface Candidate {
  /** The greater, the earlier it gets its label. */
  readonly weight: number;
  /** Messages with the same text repeat each other, and get labels only in the room that remains. */
  readonly text: string;
  /** It matters even if it repeats another. */
  readonly isNews: boolean;
  /** The labels that it could have, the best first. Null stands for one that would cover a card. */
  readonly choices: readonly (Flight | null)[];
}

/** Readers can follow only a few texts that move. */
const mostLabels = 3;
/** A repetition is worth only this many of its choices. */
const repeatChoices = 2;
/** Between two labels, in design units. */
const leastGap = 2;

/**
 * Chooses the messages that have a label, each for its whole flight, so that nothing flickers. At no instant are there more than
 * `mostLabels`, or two that touch. That includes the labels that sink behind their cards.
 */
export function chooseLabels(candidates: readonly Candidate[], height: number): ReadonlyMap<MessageId, Flight> {
  const chosen = new Map<Candidate, Flight>();
  const rivalsOf = (one: Flight): readonly (readonly [Candidate, Flight])[] =>
    [...chosen].filter(
      ([, { id, sentAt, hiddenAt }]) => id !== one.id && sentAt < one.hiddenAt && hiddenAt > one.sentAt,
    );
  const place = (candidate: Candidate, flight: Flight | null, mayRepeat: boolean): boolean => {
    if (flight === null) return false;
    const rivals = rivalsOf(flight);
    if (!mayRepeat && !candidate.isNews && rivals.some(([{ text }]) => text === candidate.text)) return false;
    const others = rivals.map(([, rival]) => rival);
    const hasRoom = isBelowLimit(flight, others) && others.every((other) => keepApart(flight, other, height));
    if (hasRoom) chosen.set(candidate, flight);
    return hasRoom;
  };
  const weights = [...new Set(candidates.map(({ weight }) => weight))].sort((a, b) => b - a);
  const mostChoices = Math.max(...new Set(candidates.map(({ choices }) => choices.length)));
  for (const mayRepeat of [false, true])
    for (const weight of weights)
      for (let choice = 0; choice < (mayRepeat ? repeatChoices : mostChoices); choice++)
        for (const candidate of candidates)
          if (candidate.weight === weight && !chosen.has(candidate))
            place(candidate, candidate.choices[choice] ?? null, mayRepeat);
  // A label that has arrived gives way to those that leave, such as its answer.
  for (const [candidate, flight] of chosen) {
    const { at, sunkAt } = flight;
    const starts = rivalsOf({ ...flight, hiddenAt: sunkAt }).map(([, { sentAt }]) => sentAt);
    [sunkAt, ...starts, at + 1]
      .filter((instant) => at < instant && instant <= sunkAt)
      .sort((a, b) => b - a)
      .some((hiddenAt) => place(candidate, { ...flight, hiddenAt }, true));
  }
  return new Map([...chosen.values()].map((flight) => [flight.id, flight]));
}

/** The number of labels is greatest when one of them appears. */
const isBelowLimit = (flight: Flight, rivals: readonly Flight[]): boolean =>
  [flight, ...rivals].every((each) => {
    const instant = Math.max(each.sentAt, flight.sentAt);
    return rivals.filter(({ sentAt, hiddenAt }) => sentAt <= instant && instant < hiddenAt).length < mostLabels;
  });

/** Samples at even instants would miss a meeting, because the screen gives some microseconds a whole second. */
function keepApart(a: Flight, b: Flight, height: number): boolean {
  const flown = (instant: number): number => distanceFlown(a, instant) + distanceFlown(b, instant);
  const areApart = (from: number, to: number): boolean => {
    const gap = gapBetween(areaOf(a, from, height), areaOf(b, from, height));
    if (gap < leastGap) return false;
    const middle = (from + to) / 2;
    const cannotMeet = flown(to) - flown(from) < gap || middle === from || middle === to;
    return cannotMeet || (areApart(from, middle) && areApart(middle, to));
  };
  return areApart(Math.max(a.sentAt, b.sentAt), Math.min(a.hiddenAt, b.hiddenAt));
}
