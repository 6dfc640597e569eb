import type { Model } from '../contract/model';
import type { Wanted } from '../contract/reach';
import { assert } from '../kernel/assert';
import { ownValue } from '../kernel/own-value';
import type { ProtocolTypes } from '../kernel/protocol';
import { rewind } from '../kernel/run';
import type { Step, Trace } from '../kernel/trace';
import { at } from '../kernel/vector';
import type { Setup, World } from '../kernel/world';

type Any = ProtocolTypes;

function testOf({ reach }: Model, { words }: Wanted, setup: Setup<Any>): (trace: Trace<Any>) => boolean {
  const read = reach?.readExpectation(words, setup);
  assert(read?.ok === true, 'a goal is an expectation of its protocol');
  return (trace) => read.value.check(trace).holds;
}

/** Whether a goal holds in a situation of the search, which has no past. */
export function worldTestOf(model: Model, wanted: Wanted, start: Trace<Any>): (world: World<Any>) => boolean {
  const fromDisks = ownValue(model.reach?.fromDisks ?? {}, wanted.word);
  if (fromDisks !== undefined) return (world) => fromDisks(world, wanted.rest[0] ?? '');
  const holds = testOf(model, wanted, start.setup);
  return (world) => holds({ ...start, head: { world, ghost: null } });
}

/** A search that dropped what a goal reads would never see it. */
export function modelFor(model: Model, wanted: readonly Wanted[]): Model {
  const { essence: _, ...whole } = model;
  return wanted.some(({ word }) => model.reach?.inessential?.includes(word)) ? whole : model;
}

/**
 * Finds the steps of a run after which its goals hold, each no earlier than the one before, from the step `first` on. The result
 * is shorter than `wanted` until all have come true. For a run that grows, it looks only at the new steps.
 */
export function stepFinder(
  model: Model,
  wanted: readonly Wanted[],
  setup: Setup<Any>,
  first: number,
): (trace: Trace<Any>) => readonly number[] {
  const tests = wanted.map((each) => testOf(model, each, setup));
  const known = new WeakMap<Step<Any>, readonly number[]>();
  return (trace) => {
    const end = trace.steps.length - 1;
    const stepAt = (index: number): Step<Any> => at(trace.steps, index) as Step<Any>;
    let done = end;
    while (done >= first && !known.has(stepAt(done))) done--;
    let found = known.get(stepAt(done)) ?? [];
    for (let step = done + 1; step <= end; step++) {
      const past = step === end ? trace : rewind(trace, step);
      while (tests[found.length]?.(past)) found = [...found, step];
      known.set(stepAt(step), found);
    }
    return found;
  };
}

/** The goals that were true in this run before their turn came, and stayed so. They have not come true after the goal before them. */
export function heldAlready(
  model: Model,
  wanted: readonly Wanted[],
  first: number,
  run: Trace<Any>,
): readonly Wanted[] {
  const steps = stepFinder(model, wanted, run.setup, first)(run);
  return wanted.filter((goal, i) => {
    const step = steps[i];
    if (step === undefined || step !== steps[i - 1]) return false;
    return step === first || testOf(model, goal, run.setup)(rewind(run, step - 1));
  });
}
