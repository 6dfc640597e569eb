import type { Point } from '../stage/ways';

/** It leaves the client at `from`, runs across at the height `level`, and rises to a card at `to`. */
interface WireCourse {
  readonly from: Point;
  readonly to: Point;
  readonly level: number;
}

/** The length that the sign needs, with the bends beside it. */
const least = { across: 60, upright: 44 };
const fromCard = 64;

/** Where the sign of a torn wire goes. It avoids the stretch that a live wire to `liveX` shares. Null if it has no room. */
export function placeTear(
  { from, to, level }: WireCourse,
  liveX: number | null,
): (Point & { readonly isUpright: boolean }) | null {
  const side = Math.sign(to.x - from.x);
  const shared = Math.max(0, side * ((liveX ?? from.x) - from.x));
  const own = Math.abs(to.x - from.x) - shared;
  if (own > least.across) return { x: to.x - side * Math.min(fromCard, own / 2), y: level, isUpright: false };
  return level - to.y >= least.upright ? { x: to.x, y: (level + to.y) / 2, isUpright: true } : null;
}
