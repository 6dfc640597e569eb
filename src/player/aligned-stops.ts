import { type Instant, instant } from '../kernel/ids';
import { toArray } from '../kernel/vector';
import type { PlayerState } from './contract';
import { jitter, type Two } from './differences';
import type { Moment } from './pair';
import { stopOf, toldRun } from './told-run';

/** A sentence of a run, and where the page stops for it. */
export interface Stop {
  readonly at: Instant;
  readonly says: string;
}

export const stopsOf = (state: PlayerState): readonly Stop[] =>
  toArray(toldRun(state).telling.scenes).map(({ at, claim }, i) => ({
    at: stopOf(state, i) ?? at,
    says: JSON.stringify(claim.says),
  }));

export const hasHarm = (moments: readonly Moment[]): boolean => moments.some(({ kind }) => kind === 'harm');

/**
 * The stops for the sentences of two runs, if a rule makes the second one late. The same sentence is one stop, and so is each of
 * the `moments`. In between, the second run stays as far behind as it was.
 */
export function alignedStops(
  [ours, theirs]: Two<readonly Stop[]>,
  moments: readonly Moment[],
): readonly Two<Instant>[] {
  const shared = sharedStops([ours, theirs], moments);
  // Later, the first run might look healthy again under its alarm.
  const alarm = hasHarm(moments) ? ours.at(-1)?.at : undefined;
  const own = (side: 0 | 1, stops: readonly Stop[]) =>
    stops.flatMap(({ at }): readonly Two<Instant>[] => {
      const other = side === 0 ? 1 : 0;
      const [before, after] = [shared.findLast((each) => each[side] <= at), shared.find((each) => each[side] > at)];
      if (before?.[side] === at) return [];
      const shifted = at + (before ? before[other] - before[side] : 0);
      const there = instant(Math.min(shifted, (after?.[other] ?? Infinity) - 1));
      return [side === 0 ? [at, there] : [instant(Math.min(there, alarm ?? there)), at]];
    });
  return inOrder([...shared, ...own(0, ours), ...own(1, theirs)]);
}

function sharedStops([ours, theirs]: Two<readonly Stop[]>, moments: readonly Moment[]): readonly Two<Instant>[] {
  const exact = moments.filter(({ kind }) => kind !== 'harm').map(({ at }) => at);
  const lag = Math.max(0, ...exact.map(([here, there]) => there - here));
  const shared = [...exact];
  for (const { at, says } of ours) {
    const fits = ({ at: there }: Stop): boolean =>
      there > at - jitter && there < at + lag + jitter && shared.every(([a, b]) => (a - at) * (b - there) > 0);
    const same = theirs.find((each) => each.says === says && fits(each));
    if (same !== undefined) shared.push([at, same.at]);
  }
  return inOrder(shared);
}

const inOrder = (stops: readonly Two<Instant>[]): readonly Two<Instant>[] =>
  stops.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]);

/** The nearest stop in a direction, 1 or -1, that takes neither run the other way. */
export function stopBeside(stops: readonly Two<Instant>[], now: Two<Instant>, way: 1 | -1): Two<Instant> | undefined {
  return (way > 0 ? stops : stops.toReversed()).find(([here, there]) => {
    const moves = [(here - now[0]) * way, (there - now[1]) * way];
    return Math.min(...moves) >= 0 && Math.max(...moves) > 0;
  });
}
