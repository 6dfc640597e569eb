import type { MessageId } from '../../engine/kernel/ids';
import { type Scale, secondAt } from '../../engine/story/reading';

export interface Trip {
  readonly id: MessageId;
  readonly sentAt: number;
  readonly at: number;
}

/** How far a message has come at an instant: 0 when it leaves, 1 when it arrives, and more after that. */
export type Progress = (now: number) => number;
export type FlightClock = (trip: Trip) => Progress;

/** Messages slow down and speed up with the clock of the run. */
export const runClock: FlightClock =
  ({ sentAt, at }) =>
  (now) =>
    (now - sentAt) / (at - sentAt || 1);

/** Each message keeps one speed on the screen. Otherwise all ballots would freeze while the run waits for one changed vote. */
export function evenClock(scale: Scale): FlightClock {
  const end = scale.instants.at(-1) ?? 0;
  // A frame asks for the same instant once for each message.
  let known = { now: Number.NaN, second: 0 };
  return (trip) => {
    const [from, to] = [secondAt(scale, trip.sentAt), secondAt(scale, trip.at)];
    if (trip.at > end || from === to) return runClock(trip);
    return (now) => {
      if (now !== known.now) known = { now, second: secondAt(scale, now) };
      return (known.second - from) / (to - from);
    };
  };
}

/** The progress that the messages had on the screen when the user acted. */
export interface Handover {
  readonly at: number;
  readonly reached: ReadonlyMap<MessageId, number>;
}

/** An act changes the seconds that lie ahead. With this clock, the messages fly on from where they were, and do not jump. */
export const continuing =
  (clock: FlightClock, { at, reached }: Handover): FlightClock =>
  (trip) => {
    const [progress, shown] = [clock(trip), reached.get(trip.id)];
    if (shown === undefined) return progress;
    const due = progress(at);
    if (due <= 0 || due >= 1 || shown >= 1) return progress;
    return (now) => (now < at ? (progress(now) * shown) / due : 1 - ((1 - progress(now)) * (1 - shown)) / (1 - due));
  };
