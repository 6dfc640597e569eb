import { carryOver } from '../kernel/carry-over';
import { onTodaysEngine } from '../kernel/revision';
import { lowerBound } from '../kernel/vector';
import { carriedRun } from '../runs/carried-run';
import type { Branch, MadeRun } from '../runs/made-run';
import { beforeFirst } from '../runs/timeline';

/** An old run on today's engine, and how many of its acts are not possible there. */
export interface TodaysRun {
  readonly run: MadeRun;
  readonly actsLeftOut: number;
}

/** Carries every branch, act and note over to today's engine. Each keeps its instant. */
export function todaysRun(old: MadeRun): TodaysRun {
  const run = carriedRun(old, (trace) => carryOver(trace, onTodaysEngine(trace.setup)));
  // The commands of the scenario might give other acts by now.
  const scenario = { id: old.scenario.id, parts: { ...old.scenario.parts, lines: [] } };
  return { run: { ...run, scenario }, actsLeftOut: actsIn(old.branches) - actsIn(run.branches) };
}

/** Counts an act that several branches share only once. */
const actsIn = (branches: readonly Branch[]): number =>
  branches.reduce((sum, { trace: { interventions }, parent }) => {
    const shared = lowerBound(interventions, ({ step }) => step > (parent?.step ?? beforeFirst));
    return sum + interventions.length - shared;
  }, 0);
