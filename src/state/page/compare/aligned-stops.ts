import { type Instant, instant } from '../../../engine/kernel/ids';
import { toArray } from '../../../engine/kernel/vector';
import { lastBootOf } from '../../../engine/narration/opening-scene';
import { currentTrace } from '../../../engine/runs/selectors';
import type { Two } from '../../../engine/runs/two-runs';
import { type Moment, otherSide, type Side } from '../../../engine/runs/two-runs';
import type { PlayerState } from '../../player/contract';
import { stopOf, toldRun } from '../../player/story/told-run';
import { jitter } from './differences';

/** A sentence of a run: when it begins, and where the page stops for it. */
export interface Stop {
  readonly from: Instant;
  readonly at: Instant;
  readonly says: string;
  readonly isAlarm: boolean;
}

/** A sentence that is repeated has one stop. Otherwise a press would seem to be lost. */
export const stopsOf = (state: PlayerState): readonly Stop[] =>
  toArray(toldRun(state).telling.scenes)
    .map(({ at, claim }, i) => ({
      from: at,
      at: instant(Math.max(stopOf(state, i) ?? at, lastBootOf(currentTrace(state)))),
      says: JSON.stringify(claim.says),
      isAlarm: claim.tone === 'broken',
    }))
    .filter(({ says }, i, all) => says !== all[i - 1]?.says);

/** In microseconds. Two sentences that are closer than this can share a stop. */
const soon = 2000;

/**
 * The stops for the sentences of two runs, if a rule makes the second one late. The same sentence is one stop, and so is each of
 * the `moments`. In between, the second run stays as far behind as it was. The last stop is its `end`.
 */
export function alignedStops(
  told: Two<readonly Stop[]>,
  moments: readonly Moment[],
  end: Instant,
): readonly Two<Instant>[] {
  const besideMoments = (side: Side) =>
    told[side].filter(({ from, at }) => !moments.some((moment) => from <= moment.at[side] && moment.at[side] <= at));
  const [ours, theirs] = [besideMoments(0), besideMoments(1)];
  const shared = sharedStops([ours, theirs], moments);
  const last = told[0].at(-1);
  // Later, the first run might look healthy again under its alarm.
  const ourEnd = last?.isAlarm ? last.at : instant(Math.max(end, last?.at ?? 0));
  const theirEnd = instant(Math.max(end, ...shared.map(([, there]) => there)));
  const harm = moments.find(({ kind }) => kind === 'harm')?.at;
  const own = (side: Side, stops: readonly Stop[]) =>
    stops.flatMap(({ at }): readonly Two<Instant>[] => {
      const other = otherSide(side);
      const [before, after] = [shared.findLast((each) => each[side] <= at), shared.find((each) => each[side] > at)];
      if (before?.[side] === at) return [];
      // At the harm, the second run can be at a much later answer. The first must not fall behind by that.
      const paced = shared.findLast((each) => each[side] <= at && each !== harm);
      const lag = paced ? Math.max(0, paced[1] - paced[0]) : 0;
      const shifted = Math.max(side === 0 ? at + lag : at - lag, before?.[other] ?? 0);
      const isHarm = side === 1 && after === harm;
      const there = instant(
        Math.min(shifted, (after?.[other] ?? Infinity) - (isHarm ? 0 : 1), side === 0 ? theirEnd : ourEnd),
      );
      return [side === 0 ? [at, there] : [there, at]];
    });
  const stops = inOrder([...shared, ...own(0, ours), ...own(1, theirs), [ourEnd, theirEnd]]);
  const [here, there] = [saidAt(stops, told, 0), saidAt(stops, told, 1)];
  // If the first run has a new sentence, and the second repeats it or soon has its own, one stop shows both.
  const isAnswered = (i: number): boolean =>
    there[i] === there[i - 1] &&
    there[i] !== there[i + 1] &&
    here[i] !== there[i] &&
    here[i] === here[i + 1] &&
    (here[i] === there[i + 1] || Number(stops[i + 1]?.[0]) - Number(stops[i]?.[0]) < soon);
  return stops.filter((stop, i) => shared.includes(stop) || !isAnswered(i));
}

const saidAt = (stops: readonly Two<Instant>[], told: Two<readonly Stop[]>, side: Side) =>
  stops.map((stop) => told[side].findLast(({ from }) => from <= stop[side])?.says ?? '');

function sharedStops([ours, theirs]: Two<readonly Stop[]>, moments: readonly Moment[]): readonly Two<Instant>[] {
  // At the harm, the second run can be at a much later answer.
  const lag = Math.max(0, ...moments.map(({ kind, at }) => (kind === 'harm' ? 0 : at[1] - at[0])));
  const shared = moments.map(({ at }) => at);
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

/**
 * The nearest stop in a direction, 1 or -1, that takes neither run the other way. A first run that was played beyond its last stop
 * returns to it.
 */
export function stopBeside(stops: readonly Two<Instant>[], now: Two<Instant>, way: 1 | -1): Two<Instant> | undefined {
  const ours = Math.min(now[0], stops.at(-1)?.[0] ?? 0);
  return (way > 0 ? stops : stops.toReversed()).find(([here, there]) => {
    const moves = [(here - ours) * way, (there - now[1]) * way];
    return Math.min(...moves) >= 0 && Math.max(...moves) > 0;
  });
}
