import { type Flight, shareOf } from './flights';

/** A tail ends at the edge of a dot, because it would run through a cross. */
const dotRadius = 6;
const joints = 8;

const tailEnd = (flight: Flight, now: number): number =>
  Math.max(0, shareOf(flight, now) - (flight.look !== 'dot' ? 0 : dotRadius / flight.way.length));

/** A browser repaints the whole box of a path that changes. So a tail has a long part that seldom grows, and a short tip. */
export const jointOf = (flight: Flight, now: number): number => Math.floor(tailEnd(flight, now) * joints) / joints;
export const laidOf = (flight: Flight, now: number): string => flight.way.path(0, jointOf(flight, now));
export const tipOf = (flight: Flight, now: number): string =>
  flight.way.path(jointOf(flight, now), tailEnd(flight, now));
