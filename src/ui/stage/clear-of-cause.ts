import { areaOf, type Flight } from './flights';
import type { PlacedCause } from './place-cause';
import { areTouching } from './texts';

const tries = 20;

/** In a still picture, a message that a cause would hide stands further along its way, if there is a free place. */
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
    const later = Array.from(
      { length: tries },
      (_, k): Flight => ({ ...flight, course: [from + ((to - from) * k) / tries, to] }),
    );
    return placed.with(i, later.find((each) => !taken.some((other) => areTouching(area(each), other))) ?? flight);
  }, flights);
}
