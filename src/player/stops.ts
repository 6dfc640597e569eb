import type { Instant } from '../kernel/ids';
import type { PlayerState } from './contract';
import { currentTrace } from './selectors';
import { endOf } from './timeline';
import { sceneAt, stopOf, toldRun } from './told-run';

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

const scenesBeside = (runs: readonly PlayerState[], offset: number): readonly Instant[] =>
  runs.flatMap((state) => stopOf(state, sceneAt(toldRun(state), state.step) + offset) ?? []);

const sorted = (instants: readonly Instant[]): readonly Instant[] => instants.toSorted((a, b) => a - b);
