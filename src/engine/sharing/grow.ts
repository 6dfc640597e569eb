import type { ProtocolEntry } from '../contract/entry';
import type { Act } from '../kernel/act';
import { instant } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { extend, intervene, rewind, runTo } from '../kernel/run';
import type { AnyTrace } from '../runs/any-trace';
import { fingerprint } from './fingerprint';
import { readAct, type SavedAct } from './saved-acts';
import type { SavedBranch } from './saved-run';

/**
 * Replays all branches, and returns them by their ids. Each starts with the steps that it shares with its parent. Null if one of them
 * is not the saved run.
 */
export function growAll(
  branches: readonly SavedBranch[],
  scenarioRun: AnyTrace,
  entry: ProtocolEntry,
): ReadonlyMap<number, AnyTrace> | null {
  const traces = new Map<number, AnyTrace>();
  let waiting = branches;
  while (waiting.length > 0) {
    const ready = waiting.filter(({ parent }) => parent === null || traces.has(parent));
    for (const branch of ready) {
      const parent = branch.parent === null ? scenarioRun : traces.get(branch.parent);
      const grown = parent === undefined || traces.has(branch.id) ? null : grow(branch, parent, entry);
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
export function grow(
  saved: Omit<SavedBranch, 'id' | 'name' | 'parent'>,
  parent: AnyTrace,
  entry: ProtocolEntry,
): AnyTrace | null {
  if (saved.fork > parent.steps.length) return null;
  let trace = rewind(parent, saved.fork - 1);
  for (const each of saved.acts) {
    const act = readAct(each, entry.dialect);
    const longer = act === null ? null : done(trace, act, each, saved.steps);
    if (longer === null) return null;
    trace = longer;
  }
  const whole = runTo(trace, saved.steps);
  return whole.steps.length !== saved.steps || fingerprint(whole.steps) !== saved.fingerprint ? null : whole;
}

/** Repeats an act at the same step and instant. Null if that is not possible. */
function done(
  trace: AnyTrace,
  act: Act<ProtocolTypes>,
  [stepsBefore, later]: SavedAct,
  longest: number,
): AnyTrace | null {
  const length = trace.steps.length + stepsBefore;
  if (length >= longest) return null;
  const before = runTo(trace, length);
  if (before.steps.length < length) return null;
  const at = instant(before.head.world.now + later);
  // No step can be due before the act. Without this check, a forged instant could make the run endless.
  if (later > 0 && extend(before, at) !== null) return null;
  const result = intervene(before, act, at);
  return result.ok ? result.trace : null;
}
