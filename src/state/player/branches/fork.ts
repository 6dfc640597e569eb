import { assert } from '../../../engine/kernel/assert';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Branch } from '../../../engine/runs/made-run';
import { lastStep } from '../../../engine/runs/timeline';
import type { PlayerState } from '../contract';
import { withTrace } from './branches';

export interface Forked {
  readonly branches: readonly Branch[];
  readonly branch: number;
}

/** Adds an act to the current branch. If you have seen what comes next, a new branch starts, and the old future stays. */
export function fork(
  { branches, branch: from, step, seen }: Pick<PlayerState, 'branches' | 'branch' | 'step' | 'seen'>,
  trace: AnyTrace,
  name: string,
): Forked {
  const parent = branches.find((branch) => branch.id === from);
  assert(parent !== undefined, 'a branch that is acted on exists');
  if (step >= Math.min(seen, lastStep(parent.trace)))
    return { branches: withTrace(branches, from, trace), branch: from };
  const id = Math.max(...branches.map((branch) => branch.id)) + 1;
  return { branches: [...branches, { id, name, trace, parent: { branch: from, step } }], branch: id };
}
