import { assert } from '../kernel/assert';
import { carryOver } from '../kernel/carry-over';
import { type StepIndex, stepIndex } from '../kernel/ids';
import { onTodaysEngine } from '../kernel/revision';
import { lowerBound } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';
import type { Branch, MadeRun } from '../runs/made-run';
import { beforeFirst, instantOf, stepAt } from '../runs/timeline';
import { fingerprint } from './fingerprint';

/** An old run on today's engine, and how many of its acts are not possible there. */
export interface TodaysRun {
  readonly run: MadeRun;
  readonly actsLeftOut: number;
}

/** Carries every branch, act and note over to today's engine. Each keeps its instant. */
export function todaysRun(old: MadeRun): TodaysRun {
  const { entry, scenario, branch, playhead } = old;
  const carried = old.branches.map((each) => ({
    ...each,
    trace: carryOver(each.trace, onTodaysEngine(each.trace.setup)),
  }));
  const sameStep = (id: number, step: StepIndex): StepIndex =>
    step === beforeFirst ? step : stepAt(traceOf(carried, id), instantOf(traceOf(old.branches, id), step));
  const branches = carried.map((each): Branch => {
    const parent = carried.find(({ id }) => id === each.parent?.branch);
    if (each.parent === null || parent === undefined) return each;
    const step = lastSharedStep(each.trace, parent.trace, sameStep(each.id, each.parent.step));
    return { ...each, parent: { branch: parent.id, step } };
  });
  const first = carried[0]?.id ?? branch;
  const run = {
    entry,
    // The commands of the scenario might give other acts by now.
    scenario: { id: scenario.id, parts: { ...scenario.parts, lines: [] } },
    notes: old.notes.map((note) => ({ ...note, step: sameStep(first, note.step) })),
    scriptEnd: sameStep(first, old.scriptEnd),
    branches,
    branch,
    playhead,
    step: old.step === beforeFirst ? beforeFirst : stepAt(traceOf(carried, branch), playhead),
  };
  return { run, actsLeftOut: actsIn(old.branches) - actsIn(branches) };
}

function traceOf(branches: readonly Branch[], id: number): AnyTrace {
  const found = branches.find((each) => each.id === id);
  assert(found !== undefined, 'the run has this branch');
  return found.trace;
}

/** A saved branch begins with the steps of its parent, so these must really be the same. */
function lastSharedStep(one: AnyTrace, other: AnyTrace, most: StepIndex): StepIndex {
  let length = Math.min(most + 1, other.steps.length);
  while (length > 0 && fingerprint(one.steps, length) !== fingerprint(other.steps, length)) length--;
  return stepIndex(length - 1);
}

/** Counts an act that several branches share only once. */
const actsIn = (branches: readonly Branch[]): number =>
  branches.reduce((sum, { trace: { interventions }, parent }) => {
    const shared = lowerBound(interventions, ({ step }) => step > (parent?.step ?? beforeFirst));
    return sum + interventions.length - shared;
  }, 0);
