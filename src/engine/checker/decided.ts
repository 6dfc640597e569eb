import type { Bounds, Model, Stake } from '../contract/model';
import { type ProcessId, type StepIndex, stepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { intervene, repeat, rewind, worldAfter, worldAt } from '../kernel/run';
import type { Recipe, Trace } from '../kernel/trace';
import { slice } from '../kernel/vector';
import { hasCutLink, type World } from '../kernel/world';
import { after } from './after';
import { recipeOf } from './check';
import type { Cluster } from './cluster';
import { isWithin } from './counters';
import { cuesOf } from './cues';
import { inTurn } from './in-turn';
import { noFaults } from './question';
import { type Limits, type Searching, search } from './search';
import { shortestRun } from './shrink';
import { type ClusterSpace, type Runs, spaceOf } from './space';
import { whyRefused } from './why-refused';

type Any = ProtocolTypes;

export type Decided =
  /** The run has no outcome yet, or the searches have reached a limit. */
  | { readonly type: 'open' | 'tooLarge' }
  /** Even after a process knew the outcome, another process could still reach the other one. */
  | { readonly type: 'split'; readonly by: ProcessId; readonly outcome: string; readonly other: Other }
  | {
      readonly type: 'decided';
      readonly outcome: string;
      /** After this step, no run within the bounds has another outcome. */
      readonly step: StepIndex;
      /** The first step after which a process knows the outcome. */
      readonly known: StepIndex;
      readonly by: ProcessId;
      /** It has searched within each of these. If the run has a cut, it has also let that heal. */
      readonly bounds: readonly Bounds[];
      /** A run that leaves this one just before `step`, and ends otherwise. Null if there never was another outcome. */
      readonly other: Other | null;
    };

interface Other {
  readonly outcome: string;
  /** Null if the kernel could not follow the path. */
  readonly run: Recipe<Any> | null;
}

/** Finds the moment after which the outcome of a run could no longer change. It goes back from the moment at which it is known. */
export function* whenDecided(model: Model, recipe: Recipe<Any>, limits: Limits): Searching<Decided> {
  const trace = repeat(model.protocol, recipe);
  const stake = whyRefused(model, trace.head.world) === null ? (model.stake?.(trace) ?? null) : null;
  const moments = stake === null ? null : momentsOf(trace, stake);
  if (stake === null || moments === null) return { type: 'open' };
  const { begun, known, outcome, by } = moments;
  const bounds = stake.bounds.map((each) => ({ ...noFaults, ...each }));
  const calm = { ...noFaults, detours: 0, growth: stake.outage ?? {} };
  const otherIn = (world: World<Any>): string | null =>
    stake.knownIn(world).find((each) => each.outcome !== outcome)?.outcome ?? null;
  const goal = { id: 'other', isReached: (world: World<Any>) => otherIn(world) !== null };
  const otherAfter = (step: number, goesOn = stake.goesOn === 'always') => {
    const isOver = (cluster: Cluster): boolean => !goesOn && stake.knownIn(cluster.world()).length > 0;
    const runs = { model, goal, isOver, requests: stake.requests ?? [] };
    const all = startsAt(trace, step).flatMap((start) => bounds.map((each) => ({ ...runs, start, bounds: each })));
    const outages = stake.outage ? outagesAt(trace, step) : [];
    return firstFound([...outages.map((start) => ({ ...runs, start, bounds: calm })), ...all], limits);
  };
  const late = stake.goesOn ? yield* otherAfter(known, true) : null;
  if (late === 'tooLarge') return { type: late };
  if (late !== null) return { type: 'split', by, outcome, other: otherRun(late, otherIn) };
  // After the step `open`, the outcome could still change, and after `fixed` it could not. Strides double, and then halve.
  let [open, fixed]: [number, number] = [begun - 1, known];
  let other: (() => Other) | null = null;
  for (let stride = 1; fixed - open > 1; stride *= 2) {
    const step: number = other === null ? Math.max(open + 1, fixed - stride) : Math.floor((open + fixed) / 2);
    const found = yield* otherAfter(step);
    if (found === 'tooLarge') return { type: found };
    if (found === null) fixed = step;
    else [open, other] = [step, () => otherRun(found, otherIn)];
  }
  return { type: 'decided', outcome, known, by, bounds, step: stepIndex(fixed), other: other?.() ?? null };
}

/** The checker's own cuts never heal. One that the user has made must not hide a server that can still change the outcome. */
function startsAt(trace: Trace<Any>, step: number): readonly Trace<Any>[] {
  const start = rewind(trace, step);
  const healed = hasCutLink(start.head.world) ? intervene(start, { type: 'heal', who: [] }) : null;
  return healed?.ok ? [start, healed.trace] : [start];
}

/** All processes crash, and lose what they were writing. Each of these runs leaves another one down. */
function outagesAt(trace: Trace<Any>, step: number): readonly Trace<Any>[] {
  const ids = trace.setup.processes.map(({ id }) => id);
  const afterAll = (start: Trace<Any>, type: 'crash' | 'start', who: readonly ProcessId[]): Trace<Any> =>
    who.reduce((before, process) => after(before, { type, process }), start);
  const dark = afterAll(startsAt(trace, step).at(-1) ?? trace, 'crash', ids);
  return ids.map((_, down) => afterAll(dark, 'start', ids.toSpliced(down, 1)));
}

interface Path {
  readonly space: ClusterSpace;
  readonly runs: Runs;
  readonly path: readonly number[];
}

function* firstFound(all: readonly Runs[], limits: Limits): Searching<Path | 'tooLarge' | null> {
  for (const runs of all) {
    const space = spaceOf(runs, { symmetry: false, partialOrder: false });
    const { found, stoppedBy } = yield* search(space, limits);
    if (found !== null) return { space, runs, path: found.moves };
    if (stoppedBy !== null) return 'tooLarge';
  }
  return null;
}

function otherRun({ space, runs, path }: Path, otherIn: (world: World<Any>) => string | null): Other {
  const { start } = runs;
  const cues = cuesOf(space, start.head.world, path);
  const outcome = otherIn(space.cluster.world()) ?? '';
  const isReached = ({ head: { world } }: Trace<Any>): boolean => otherIn(world) === outcome && isWithin(world, runs);
  const run = shortestRun({ start, cues, isReached });
  return { outcome, run: run && recipeOf(inTurn({ start, isReached }, run) ?? run) };
}

/** The step that opens the question, and the first after which a process knows the answer. */
function momentsOf(trace: Trace<Any>, stake: Stake<Any>) {
  let world = worldAt(trace, -1);
  let begun: StepIndex | null = null;
  for (const step of slice(trace.steps)) {
    world = worldAfter(trace, world, step);
    if (begun === null && stake.hasBegun(world)) begun = step.index;
    const [known] = begun === null ? [] : stake.knownIn(world);
    if (begun !== null && known !== undefined) return { ...known, begun, known: step.index };
  }
  return null;
}
