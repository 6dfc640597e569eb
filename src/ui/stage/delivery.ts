import type { ProcessId } from '../../engine/kernel/ids';
import type { Interval } from '../../engine/story/pacing';
import type { Pose } from './arrivals';
import { type Flight, hasLabel, placeOf } from './flights';
import { cargoOf, widthOf } from './pill';
import type { Sizes } from './sizes';

/** Where the entries were on the last message that brought some to a process during this time. Null if none did. */
export function deliveryTo(
  process: ProcessId,
  flights: readonly Flight[],
  during: Interval,
  sizes: Sizes,
): Pose | null {
  const flight = flights
    .filter(({ to, at }) => to === process && during.from <= at && at <= during.to)
    .findLast(({ tokens }) => tokens.some(({ form }) => form === 'entry' || form === 'snapshot'));
  if (flight === undefined) return null;
  const { tokens, at, look, width } = flight;
  const { x, y } = placeOf(flight, at);
  if (!hasLabel(flight)) return { x, y, height: sizes.message / 2 };
  const height = sizes.message;
  // The entries follow the name of the message.
  const nameWidth = look === 'pill' ? width - widthOf(cargoOf(tokens), height) : 0;
  return { x: x + nameWidth / 2, y, height };
}
