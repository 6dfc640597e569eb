import { interpolateNumber } from 'd3-interpolate';
import { areaOf, type Flight } from './flights';
import type { PlacedCause } from './place-cause';
import { areTouching } from './texts';

const shifts = Array.from({ length: 15 }, (_, i) => (i + 1) / 20);

/** In a still picture, a message that a cause would hide moves to the nearest free place on its way. */
export function clearOfCause(
  flights: readonly Flight[],
  cause: PlacedCause | null,
  now: number,
  size: number,
): readonly Flight[] {
  if (cause === null) return flights;
  const area = (flight: Flight) => areaOf(flight, now, size);
  return flights.reduce((placed, flight, i) => {
    if (!areTouching(area(flight), cause.inSky)) return placed;
    const taken = [cause.inSky, ...placed.toSpliced(i, 1).map(area)];
    const [from, to] = flight.course;
    const moved = shifts.flatMap((shift): readonly Flight[] => [
      { ...flight, course: [interpolateNumber(from, to)(shift), to] },
      { ...flight, course: [from, interpolateNumber(to, from)(shift)] },
    ]);
    return placed.with(i, moved.find((each) => !taken.some((other) => areTouching(area(each), other))) ?? flight);
  }, flights);
}
