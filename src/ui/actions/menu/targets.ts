import type { Token } from '../../../engine/contract/story';
import type { MessageId } from '../../../engine/kernel/ids';
import { type Flight, placeOf } from '../../stage/flights';
import type { HeldMessage } from '../../stage/held';
import { markWidth } from '../../stage/mark';
import type { Point, Way } from '../../stage/ways';

/** A message in the sky that the user can take. */
export interface Target {
  readonly id: MessageId;
  readonly token: Token;
  readonly isHeld: boolean;
  /** 1 if it flies to the right, or else -1. */
  readonly direction: number;
  placeAt(now: number): Point;
  /** Its width, if that can differ from the width of its mark. */
  readonly width?: number;
}

const directionOf = (way: Way): number => Math.sign(way.at(1).x - way.at(0).x);

/** Everything that can be taken, in the order of sending. Messages that have arrived still sink behind their card. */
export function targetsOf(flights: readonly Flight[], held: readonly HeldMessage[], now: number): readonly Target[] {
  const flying = flights
    .filter(({ at }) => at > now)
    .flatMap((flight) => {
      const { id, way, tokens, width } = flight;
      const placeAt = (instant: number): Point => placeOf(flight, instant);
      return tokens
        .slice(0, 1)
        .map((token) => ({ id, token, isHeld: false, direction: directionOf(way), placeAt, width }));
    });
  const waiting = held.map(({ id, token, way, stopsAt }) => ({
    ...{ id, token, isHeld: true, direction: directionOf(way), placeAt: () => way.at(stopsAt) },
  }));
  return [...flying, ...waiting].sort((a, b) => a.id - b.id);
}

/** The width of a message with its label. `height` is the size of its mark. */
export const targetWidth = (target: Target, height: number): number => target.width ?? markWidth(target.token, height);

/** A finger needs at least 24 pixels. */
const reach = 22;

/** The message that is nearest to a point, or null if none is near. `height` is the size of its mark. */
export function nearest(targets: readonly Target[], at: Point, now: number, height: number): Target | null {
  let best: Target | null = null;
  let least = reach;
  for (const target of targets) {
    const { x, y } = target.placeAt(now);
    const width = targetWidth(target, height);
    const beyond = Math.max(0, Math.abs(at.x - x) - (width - height) / 2);
    const distance = Math.hypot(beyond, at.y - y);
    if (distance < least) [best, least] = [target, distance];
  }
  return best;
}
