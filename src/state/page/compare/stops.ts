import type { Instant } from '../../../engine/kernel/ids';
import { currentTrace } from '../../../engine/runs/selectors';
import { endOf } from '../../../engine/runs/timeline';
import type { PlayerState } from '../../player/contract';
import { hasEnded } from '../../player/playback/transport';
import { startOfStories } from '../../player/story/beginning';
import { sceneAt, stopOf, toldRun } from '../../player/story/told-run';
import type { Pair } from './pair';

/** The next sentence of any of the runs, and after the last one the end. Null if all runs are there. */
export function stopAfter(runs: readonly PlayerState[]): Instant | null {
  const end = sorted(runs.map((state) => endOf(currentTrace(state)))).at(-1) ?? null;
  const isThere = end === null || runs.every(({ playhead }) => playhead >= end);
  return sorted(scenesBeside(runs, 1))[0] ?? (isThere ? null : end);
}

/** The previous sentence of any of the runs. Null if there is none. */
export const stopBefore = (runs: readonly PlayerState[]): Instant | null =>
  sorted([...scenesBeside(runs, 0), ...scenesBeside(runs, -1)]).findLast((when) =>
    runs.every(({ playhead }) => when < playhead),
  ) ?? null;

const begun = new WeakSet<object>();

/** A comparison opens at its result, so the first step forward goes to where its stories begin. Null for every other step. */
export function startOfComparison(pair: Pair | null): Instant | null {
  const runs = pair?.runs;
  if (runs === undefined || begun.has(runs)) return null;
  begun.add(runs);
  const states = runs.map((run) => run.getState());
  return states.every(hasEnded) ? startOfStories(states) : null;
}

const scenesBeside = (runs: readonly PlayerState[], offset: number): readonly Instant[] =>
  runs.flatMap((state) => stopOf(state, sceneAt(toldRun(state), state.step) + offset) ?? []);

const sorted = (instants: readonly Instant[]): readonly Instant[] => instants.toSorted((a, b) => a - b);
