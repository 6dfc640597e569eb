import { type StepIndex, stepIndex } from '../../../engine/kernel/ids';
import type { PlayerState } from '../contract';

/** The last step of the current branch that has been on the stage. What follows it must not be given away. */
export const furthestStep = ({ furthest, branch, step }: PlayerState): StepIndex =>
  stepIndex(Math.max(step, furthest[branch] ?? step));

export function furthestAfter(changes: Partial<PlayerState>, state: PlayerState): PlayerState['furthest'] {
  const { branch = state.branch, step = state.step } = changes;
  const known = changes.furthest ?? (changes.scenario === undefined ? state.furthest : {});
  // An act sets `seen`, and gives its branch a future that nobody has watched.
  const reached = changes.seen === undefined ? known[branch] : undefined;
  return reached !== undefined && reached >= step ? known : { ...known, [branch]: step };
}
