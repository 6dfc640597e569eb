import { easeSinInOut } from 'd3-ease';
import type { FigureNow, SeatedToken } from './figure-now';
import { lengthOf, type Point, pointAlong } from './geometry';

/** The way of a token to its seat. */
export interface Journey {
  readonly figure: FigureNow;
  readonly token: SeatedToken;
  readonly points: readonly Point[];
  /** The share of its time that has passed. */
  readonly progress: number;
}

/** A journey for each token, in the order of the picture. It begins where its earlier journey has brought the token. */
export const journeysTo = (figures: readonly FigureNow[], earlier: readonly Journey[]): readonly Journey[] =>
  figures.flatMap((figure) =>
    figure.tokens.map((token): Journey => {
      // In another layout, the old positions mean nothing.
      const before = earlier.find((each) => each.figure.at === figure.at && each.token.process === token.process);
      if (before === undefined) return { figure, token, points: [token.at], progress: 1 };
      const hops = newHops(before.token, token);
      if (hops.length === 0 && !hasArrived(before) && before.token.shownIn === token.shownIn)
        return { ...before, token, points: before.points.with(-1, token.at) };
      // The way to an arrow of the whole group would lead through states that the process never enters.
      const leavesGroup = hops.length > 0 && hops[0]?.arrow.from !== before.token.shownIn.id;
      const rest = leavesGroup ? [] : restOf(before);
      const points = [...rest, ...hops.flatMap(({ arrow }) => figure.routeOf(arrow).points), token.at];
      return { figure, token, points, progress: lengthOf(points) === 0 ? 1 : 0 };
    }),
  );

/** The arrows that lead on from where the token was. After a step back or a long jump, there are none. */
function newHops({ hops: old, shownIn }: SeatedToken, { hops }: SeatedToken): SeatedToken['hops'] {
  const fresh = hops.filter(({ step }) => step > (old.at(-1)?.step ?? -1));
  const from = fresh[0]?.arrow.from;
  return from === shownIn.id || from === shownIn.group ? fresh : [];
}

/** The distance that the token has covered. It starts and ends slowly. */
const covered = ({ points, progress }: Journey): number => easeSinInOut(progress) * lengthOf(points);

function restOf(journey: Journey): readonly Point[] {
  const { points, token } = journey;
  if (hasArrived(journey)) return [token.at];
  const behind = covered(journey);
  return [
    pointAlong(points, behind),
    ...points.filter((_, i) => lengthOf(points.slice(0, i + 1)) > behind).slice(-mostCorners),
  ];
}
/** A token that falls behind a fast run takes a short cut. */
const mostCorners = 4;

export const hasArrived = ({ progress }: Journey): boolean => progress >= 1;

export function advanced(journey: Journey, elapsedMs: number): Journey {
  const durationMs = Math.min(1000, 250 + 1.5 * lengthOf(journey.points));
  return { ...journey, progress: Math.min(1, journey.progress + elapsedMs / durationMs) };
}

/** Where the token is, seen from its seat. */
export function offsetOf(journey: Journey): Point {
  const [x, y] = pointAlong(journey.points, covered(journey));
  return [x - journey.token.at[0], y - journey.token.at[1]];
}
