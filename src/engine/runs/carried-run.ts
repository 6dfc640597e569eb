import { assert } from '../kernel/assert';
import { type StepIndex, stepIndex } from '../kernel/ids';
import { at, toArray } from '../kernel/vector';
import type { AnyTrace } from './any-trace';
import type { Branch, MadeRun } from './made-run';
import { beforeFirst, instantOf, stepAt } from './timeline';

/** Replays every branch with `carry`. Steps can get other numbers, so notes, forks and the playhead keep their instants. */
export function carriedRun(old: MadeRun, carry: (trace: AnyTrace) => AnyTrace): MadeRun {
  const { entry, scenario, branch, playhead } = old;
  const carried = old.branches.map((each) => ({ ...each, trace: carry(each.trace) }));
  const sameStep = (id: number, step: StepIndex): StepIndex =>
    step === beforeFirst ? step : stepAt(traceOf(carried, id), instantOf(traceOf(old.branches, id), step));
  const branches = carried.map((each): Branch => {
    const parent = carried.find(({ id }) => id === each.parent?.branch);
    if (each.parent === null || parent === undefined) return each;
    const step = lastSharedStep(each.trace, parent.trace, sameStep(each.id, each.parent.step));
    return { ...each, parent: { branch: parent.id, step } };
  });
  const first = carried[0]?.id ?? branch;
  return {
    entry,
    scenario,
    notes: old.notes.map((note) => ({ ...note, step: sameStep(first, note.step) })),
    scriptEnd: sameStep(first, old.scriptEnd),
    branches,
    branch,
    playhead,
    step: old.step === beforeFirst ? beforeFirst : stepAt(traceOf(carried, branch), playhead),
  };
}

function traceOf(branches: readonly Branch[], id: number): AnyTrace {
  const found = branches.find((each) => each.id === id);
  assert(found !== undefined, 'the run has this branch');
  return found.trace;
}

/** A saved branch begins with the steps of its parent, so these must really be the same. */
function lastSharedStep(one: AnyTrace, other: AnyTrace, most: StepIndex): StepIndex {
  // Both have one setup, so only an act can part them.
  const firstOwnAct = (own: AnyTrace, { interventions }: AnyTrace): number =>
    toArray(own.interventions).find((done, i) => JSON.stringify(done) !== JSON.stringify(at(interventions, i)))?.step ??
    own.steps.length;
  return stepIndex(Math.min(most + 1, firstOwnAct(one, other), firstOwnAct(other, one)) - 1);
}
