import type { ProtocolEntry } from '../../contract/entry';
import type { Act } from '../../kernel/act';
import type { Instant } from '../../kernel/ids';
import { oncePer } from '../../kernel/once-per';
import type { ProtocolTypes } from '../../kernel/protocol';
import { intervene } from '../../kernel/run';
import type { AnyTrace } from '../any-trace';
import { runLine } from '../command-line';
import { nextForeseen } from '../foresee';

/** A computation that pauses after each step of the machines, so that its caller can let the page paint. */
export type Work<T> = Generator<void, T>;

const resultsOf = oncePer((_: object) => new Map<string, unknown>());

/** Does the work once for each owner and name. If two callers overlap, both get the result of the faster one. */
export function* cached<T>(owner: object, name: string, work: Work<T>): Work<T> {
  const results = resultsOf(owner);
  if (!results.has(name)) {
    const result = yield* work;
    if (!results.has(name)) results.set(name, result);
  }
  return results.get(name) as T;
}

/** The run with one more step. Null where Play ends the story of an act. */
export const nextStep = (trace: AnyTrace, entry: ProtocolEntry): AnyTrace | null =>
  entry.dialect.retriesInVain?.(trace) ? null : nextForeseen(trace, entry);

export function* runToRest(trace: AnyTrace, entry: ProtocolEntry): Work<AnyTrace> {
  let longest = trace;
  for (let next = nextStep(longest, entry); next !== null; next = nextStep(longest, entry)) {
    longest = next;
    yield;
  }
  return longest;
}

/** The same run if the act is refused. */
export function withAct(trace: AnyTrace, act: Act<ProtocolTypes>): AnyTrace {
  const result = intervene(trace, act);
  return result.ok ? result.trace : trace;
}

/** The run with the request of the button Write. Null if that is not possible. */
export function withRequest(
  trace: AnyTrace,
  entry: ProtocolEntry,
  at: Instant = trace.head.world.now,
): AnyTrace | null {
  const usual = entry.story.buttons?.request(trace.head.world);
  const result = usual?.type === 'possible' ? runLine(usual.command, entry, trace, at) : null;
  return result?.type === 'done' ? result.trace : null;
}
