import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { StepIndex } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { at } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import { problemIn } from '../../../engine/runs/command-line';
import type { CommandProblem } from '../../../engine/runs/notice';
import { runUpTo } from '../../../engine/runs/selectors';
import type { Breakpoint } from '../../../engine/runs/view';
import type { Condition } from '../../../engine/scenario/condition';
import { isAboutState, meets } from '../../../engine/scenario/meets';
import { readCondition, readerFor } from '../../../engine/scenario/read-command';

/** The breakpoint at which this step stops. A condition that was already true before does not stop it. */
export function hitBy(
  trace: AnyTrace,
  step: StepIndex,
  entry: ProtocolEntry,
  breakpoints: readonly Breakpoint[],
): Breakpoint | null {
  const on = breakpoints.filter(({ isOn }) => isOn);
  return on.find(({ text }) => isMetAt(trace, step, entry, text)) ?? null;
}

function isMetAt(trace: AnyTrace, step: StepIndex, entry: ProtocolEntry, text: string): boolean {
  const condition = conditionOf(text, entry, trace);
  if (condition === null) return false;
  // Check the step first. Most steps do not meet the condition, and then the state before is not needed.
  if (!isMet(trace, step, entry, condition, text)) return false;
  return !isAboutState(condition) || !isMet(trace, (step - 1) as StepIndex, entry, condition, text);
}

/** Caches the answers. The next step needs the answer for this one again. */
function isMet(
  trace: AnyTrace,
  step: StepIndex,
  entry: ProtocolEntry,
  condition: Condition<ProtocolTypes>,
  text: string,
): boolean {
  const key = at(trace.steps, step) ?? trace.setup;
  const known = answers.get(key)?.get(text);
  if (known !== undefined) return known;
  const answer = meets(runUpTo(trace, step), condition, entry);
  answers.set(key, (answers.get(key) ?? new Map<string, boolean>()).set(text, answer));
  return answer;
}
const answers = new WeakMap<object, Map<string, boolean>>();

/** The mistake in a condition, or null. */
export function problemWith(text: string, entry: ProtocolEntry, { setup }: AnyTrace): CommandProblem | null {
  const read = readCondition(readerFor(entry, setup), text);
  if (!read.ok) return problemIn(text, read.problem);
  if (read.value !== null) return null;
  return { place: null, line: text, column: 1, found: '', expected: { id: 'stops.noCondition', values: {} } };
}

/** Parses a condition. Null if it is not valid in this run, for example if a server does not exist. */
function conditionOf(text: string, entry: ProtocolEntry, { setup }: AnyTrace): Condition<ProtocolTypes> | null {
  const known = conditions.get(setup)?.get(text);
  if (known !== undefined) return known;
  const read = readCondition(readerFor(entry, setup), text);
  const condition = read.ok ? read.value : null;
  conditions.set(
    setup,
    (conditions.get(setup) ?? new Map<string, Condition<ProtocolTypes> | null>()).set(text, condition),
  );
  return condition;
}
const conditions = new WeakMap<object, Map<string, Condition<ProtocolTypes> | null>>();
