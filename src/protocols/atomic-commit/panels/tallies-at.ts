import type { Step, Trace } from '../../../engine/kernel/trace';
import { at, slice } from '../../../engine/kernel/vector';
import { copyOf, countStep, newTallies, type Tallies } from '../explain/tallies';
import type { AtomicCommit } from '../model/state';

/** The cache has the tallies of every 128th step. */
const interval = 128;

/** The key is the last counted step. Branches of a run share their steps, so they also share this cache. */
const kept = new WeakMap<Step<AtomicCommit>, Tallies>();

/** The tallies after a step, or before the first step for -1. */
export function talliesAt({ setup, steps }: Trace<AtomicCommit>, index: number): Tallies {
  const length = Math.min(index + 1, steps.length);
  let from = length - (length % interval);
  while (from > 0 && keptBefore(steps, from) === undefined) from -= interval;
  const tallies = copyOf(keptBefore(steps, from) ?? newTallies(setup));
  for (const step of slice(steps, from, length)) {
    countStep(tallies, step);
    if ((step.index + 1) % interval === 0) kept.set(step, copyOf(tallies));
  }
  return tallies;
}

function keptBefore(steps: Trace<AtomicCommit>['steps'], length: number): Tallies | undefined {
  const step = at(steps, length - 1);
  return step === undefined ? undefined : kept.get(step);
}
