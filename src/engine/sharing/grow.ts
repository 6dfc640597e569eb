import type { ProtocolEntry } from '../contract/entry';
import type { Act } from '../kernel/act';
import { instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { extend, intervene, rewind, runTo } from '../kernel/run';
import type { AnyTrace } from '../runs/any-trace';
import { type MeasuredWork, scaled } from '../runs/work';
import { fingerprint } from './fingerprint';
import { readAct } from './saved-acts';
import type { SavedBranch } from './saved-run';

/**
 * Replays all branches, and returns them by their ids. Each starts with the steps that it shares with its parent. Null if one of them
 * is not the saved run.
 */
export function* growAll(
  branches: readonly SavedBranch[],
  scenarioRun: AnyTrace,
  entry: ProtocolEntry,
): MeasuredWork<ReadonlyMap<number, AnyTrace> | null> {
  const traces = new Map<number, AnyTrace>();
  const allSteps = branches.reduce((sum, { steps, fork }) => sum + steps - fork, 1);
  let share = 0;
  let waiting = branches;
  while (waiting.length > 0) {
    const ready = waiting.filter(({ parent }) => parent === null || traces.has(parent));
    for (const branch of ready) {
      const parent = branch.parent === null ? scenarioRun : traces.get(branch.parent);
      if (parent === undefined || traces.has(branch.id)) return null;
      const from = share;
      share += (branch.steps - branch.fork) / allSteps;
      const grown = yield* scaled(grow(branch, parent, entry), from, share);
      if (grown === null) return null;
      traces.set(branch.id, grown);
    }
    // The parent does not exist, or the branches form a cycle.
    if (ready.length === 0) return null;
    waiting = waiting.filter((branch) => !ready.includes(branch));
  }
  return traces;
}

/** Repeats the acts of a branch on its parent. Null if the result differs from the fingerprint. */
export function* grow(
  saved: Omit<SavedBranch, 'id' | 'name' | 'parent'>,
  parent: AnyTrace,
  entry: ProtocolEntry,
): MeasuredWork<AnyTrace | null> {
  if (saved.fork > parent.steps.length) return null;
  let trace = rewind(parent, saved.fork - 1);
  for (const each of saved.acts) {
    const act = readAct(each, entry.dialect);
    const [stepsBefore, later] = each;
    const length = trace.steps.length + stepsBefore;
    if (act === null || length >= saved.steps) return null;
    const before = yield* runInParts(trace, length, saved);
    const longer = before.steps.length < length ? null : done(before, act, later);
    if (longer === null) return null;
    trace = longer;
  }
  const whole = yield* runInParts(trace, saved.steps, saved);
  return whole.steps.length !== saved.steps || fingerprint(whole.steps) !== saved.fingerprint ? null : whole;
}

const stepsInPart = 200;

/** As `runTo`. It yields how much of the branch exists. */
function* runInParts(
  start: AnyTrace,
  length: number,
  { fork, steps }: Pick<SavedBranch, 'fork' | 'steps'>,
): MeasuredWork<AnyTrace> {
  let trace = start;
  while (trace.steps.length < length) {
    const end = Math.min(length, trace.steps.length + stepsInPart);
    trace = runTo(trace, end);
    if (trace.steps.length < end) break;
    yield (end - fork) / (steps - fork);
  }
  return trace;
}

/** Repeats an act at this time after the last step. Null if that is not possible. */
function done(before: AnyTrace, act: Act<ProtocolTypes>, later: number): AnyTrace | null {
  const at = instant(before.head.world.now + later);
  // No step can be due before the act. Without this check, a forged instant could make the run endless.
  if (later > 0 && extend(before, at) !== null) return null;
  const result = intervene(before, act, at);
  return result.ok ? result.trace : null;
}
