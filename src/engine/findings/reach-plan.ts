import type { Question } from '../checker/check';
import { countsIn } from '../checker/counters';
import { mostOfEach } from '../checker/moves';
import { heldAlready, stepFinder } from '../checker/wanted';
import type { Goal, Model, Plan } from '../contract/model';
import { reachId, type Wanted } from '../contract/reach';
import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { begin, runTo } from '../kernel/run';
import type { Sentence } from '../kernel/sentence';
import { slice } from '../kernel/vector';
import type { Setup } from '../kernel/world';
import type { AnyTrace } from '../runs/any-trace';
import { reachedSentence } from './check-words';

type Any = ProtocolTypes;

/** The goals that the user has typed, and the processes that are down at the start. */
export interface Sought {
  readonly wanted: readonly Wanted[];
  readonly stopped: readonly ProcessId[];
}

/** The processes that are down when the first event of a run comes. If that is all of them, the run has only not begun. */
export function stoppedAtStart({ steps, setup }: AnyTrace): readonly ProcessId[] {
  const stopped = new Set(setup.start === 'none' ? setup.processes.map(({ id }) => id) : []);
  for (const { occurrence } of slice(steps)) {
    if (occurrence.type === 'boot') continue;
    if (occurrence.type !== 'act') break;
    const { act } = occurrence;
    if (act.type === 'crash' || act.type === 'die') stopped.add(act.process);
    if (act.type === 'start') stopped.delete(act.process);
  }
  return stopped.size < setup.processes.length ? [...stopped] : [];
}

/** A search from the disks of a setup, with bounds that give the goals a chance. */
export function reachPlan(model: Model, setup: Setup<Any>, { wanted, stopped }: Sought): Plan<Any> {
  const { world } = runTo(begin(model.protocol, { ...setup, start: 'all' }), setup.processes.length).head;
  const counts = countsIn(model, world);
  const ofRunning = countsIn(model, { ...world, processes: world.processes.filter(({ id }) => !stopped.includes(id)) });
  const { requests = model.requests(setup), bounds = {} } = model.reach?.needs(wanted, setup, counts) ?? {};
  // Growth counts from the running processes, but a stopped one can have the newest term.
  const growth = Object.entries(model.counters ?? {}).map(([name, { usual }]) => [
    name,
    (bounds.growth?.[name] ?? usual) + (counts[name] ?? 0) - (ofRunning[name] ?? 0),
  ]);
  // A restart could bring back a process that the user has stopped. That is wanted only if a goal names it.
  const returning = stopped.filter((id) => wanted.some(({ named }) => named.includes(id)));
  const restarts = stopped.length > 0 ? returning.length : (bounds.restarts ?? 0);
  return {
    goal: reachId,
    wanted,
    requests: () => requests.slice(0, mostOfEach),
    bounds: {
      crashes: Math.min(bounds.crashes ?? 0, mostOfEach),
      restarts: Math.min(restarts, mostOfEach),
      growth: Object.fromEntries(growth),
    },
    ...(stopped.length > 0 && { opening: stopped.map((process) => ({ type: 'crash', process })) }),
  };
}

/** What a scenario must know of the goal of its question. Null if it has none. */
export function goalOf(
  model: Model,
  { goal, wanted, start }: Question,
): Pick<Goal<Any>, 'id' | 'expectations' | 'expectedAlong'> | null {
  if (wanted === undefined) return model.goals.find(({ id }) => id === goal) ?? null;
  const stepsIn = stepFinder(model, wanted, start.setup, start.steps - 1);
  return {
    id: reachId,
    expectedAlong: (trace) => stepsIn(trace).map((step, i) => ({ step, text: wanted[i]?.text ?? '' })),
  };
}

/** Says that a run reaches the goal of its question. Typed goals come true in order only if the run shows that. */
export function reachedIn(model: Model, { goal, wanted, start }: Question, run?: AnyTrace): Sentence {
  if (wanted === undefined) return reachedSentence(goal ?? '');
  const goals = wanted.map(({ text }) => text).join(' → ');
  const early = run ? heldAlready(model, wanted, start.steps - 1, run).map(({ text }) => `“${text}”`) : [];
  return early.length > 0 || (run === undefined && wanted.length > 1)
    ? { id: 'check.reach.held', values: { goals, early, count: early.length } }
    : { id: 'check.reached.reach', values: { goals, count: wanted.length } };
}
