import type { Asked, Bounds, Model } from '../contract/model';
import type { Wanted } from '../contract/reach';
import { assert } from '../kernel/assert';
import { failedCall, failedCallId } from '../kernel/code';
import { inFlight } from '../kernel/intervene';
import type { ProtocolTypes } from '../kernel/protocol';
import { repeat } from '../kernel/run';
import type { Recipe, Trace } from '../kernel/trace';
import { toArray } from '../kernel/vector';
import { isWithin } from './counters';
import { cuesOf } from './cues';
import { type Limits, type Progress, type Result, type Searching, search, unfolded } from './search';
import { shortestRun } from './shrink';
import { type Reductions, type Runs, spaceOf } from './space';
import { stepFinder } from './wanted';

type Any = ProtocolTypes;

/** What to check, as plain data that a worker can receive. */
export interface Question {
  /** The search begins at the end of this run. */
  readonly start: Recipe<Any>;
  readonly requests: readonly Asked<Any>[];
  readonly bounds: Bounds;
  /** The id of a goal of the model. Null: any broken invariant. */
  readonly goal: string | null;
  readonly wanted?: readonly Wanted[];
}

interface Demand {
  /** What else must be true of the run that shows a finding. */
  accepts?(run: Trace<Any>): boolean;
}

export type Finding = Progress & {
  /** The counters that would have grown beyond their bounds. */
  readonly exceeded: readonly string[];
  /** Whether it has tried only one order of steps that cannot affect each other. Then more situations exist than `standsFor`. */
  readonly isReduced: boolean;
} & (
    | { readonly type: 'never' | 'stopped' }
    | {
        readonly type: 'found';
        /** The id of the invariant or of the goal. */
        readonly what: string;
        /** The moves of the path. It is a shortest one, unless a random run has found it. */
        readonly steps: number;
        /** The search has tried fewer orders than the question allows, so a shorter path may exist. */
        readonly isNarrowed?: true;
        /** The kernel and its auditor have confirmed this run. Null if they could not follow the path. */
        readonly run: Recipe<Any> | null;
      }
  );

/** With partial order, the search cannot say how many situations exist. So it is only for clusters that need it. */
const reductionsFor = ({ start }: Question): Reductions => ({
  symmetry: true,
  partialOrder: start.setup.processes.length > 6 && start.setup.code === undefined,
});

/** Explores every run within the bounds, and returns the shortest that breaks an invariant or reaches the goal. */
export function* check(
  model: Model,
  question: Question & Demand,
  limits: Limits,
  reductions = reductionsFor(question),
): Searching<Finding> {
  const goal = model.goals.find(({ id }) => id === question.goal) ?? null;
  assert(
    goal !== null || question.goal === null || question.wanted !== undefined,
    'a question names a goal of its model',
  );
  const runs: Runs = { ...question, model, goal, start: repeat(model.protocol, question.start) };
  const space = spaceOf(runs, reductions);
  const first = space.row.cells.slice();
  let isReduced = false;
  const enough = (): ReturnType<NonNullable<typeof space.enough>> => {
    const few = space.enough?.() ?? null;
    isReduced ||= few !== null;
    return few;
  };
  const { found, ...progress }: Result = yield* search(
    space.enough === undefined ? space : { ...space, enough },
    limits,
  );
  const counts = { ...progress, exceeded: [...space.cluster.exceeded], isReduced };
  if (found === null) return { ...counts, type: progress.stoppedBy === null ? 'never' : 'stopped' };
  // Partial order gives the verdict, but not the shortest run.
  if (isReduced) return yield* check(model, question, limits, { ...reductions, partialOrder: false });
  const path = unfolded(space, first, found.moves);
  if (path === null) return yield* check(model, question, limits, { ...reductions, symmetry: false });
  const cues = cuesOf(space, runs.start.head.world, path);
  const isShown = testFor(runs, found.what);
  const isReached = (trace: Trace<Any>): boolean => isShown(trace) && isWithin(trace.head.world, runs);
  const shortest = shortestRun({ start: runs.start, cues, isReached });
  const { accepts = () => true } = question;
  const run =
    shortest === null || accepts(shortest) ? shortest : shortestRun({ start: runs.start, cues, isReached, accepts });
  return { ...counts, type: 'found', what: found.what, steps: path.length, run: run && recipeOf(run) };
}

function testFor(runs: Runs, what: string): (trace: Trace<Any>) => boolean {
  const { model, wanted, start } = runs;
  if (what === failedCallId) return (trace) => failedCall(trace) !== null;
  if (wanted === undefined) return (trace) => shows(trace, runs, what);
  const stepsIn = stepFinder(model, wanted, start.setup, start.steps.length - 1);
  return (trace) => stepsIn(trace).length === wanted.length;
}

function shows({ violations, head: { world } }: Trace<Any>, { goal }: Runs, what: string): boolean {
  const broken = toArray(violations).map(({ invariant }) => invariant);
  if (goal === null) return broken.includes(what);
  return goal.isReached(world, broken) && (goal.isAtRest !== true || inFlight(world).length === 0);
}

export const recipeOf = ({ setup, interventions, steps }: Trace<Any>): Recipe<Any> => ({
  setup,
  acts: toArray(interventions),
  steps: steps.length,
});
