import { toArray } from '../../../engine/kernel/vector';
import type { PerformedStop } from '../../../engine/lessons/perform-lesson';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { isSame } from './three-way';

/** Two positions in the homework, from 0. */
export interface RevealedTask {
  readonly task: number;
  readonly by: number;
}

/** The tasks whose run another task shows at a later moment. In a lecture the answer comes first, but a student can go back. */
export function revealedTasks(stops: readonly (PerformedStop | undefined)[]): readonly RevealedTask[] {
  const runs = stops.map((stop) => (stop && !stop.hasNoRun && stop.history === undefined ? stop.stretch.trace : null));
  return runs.flatMap((run, task) => {
    const by = runs.findIndex((other) => run && other && continues(other, run));
    return by === -1 ? [] : { task, by };
  });
}

function continues(later: AnyTrace, { setup, steps, interventions }: AnyTrace): boolean {
  const earlyActs = toArray(later.interventions).filter(({ step }) => step < steps.length);
  return later.steps.length > steps.length && isSame(later.setup, setup) && isSame(earlyActs, toArray(interventions));
}
