import { type Call, type Code, type Failure, hasFailed, type Returned, type RunCode, type Sandbox } from './code';
import type { Effect, Protocol, ProtocolTypes } from './protocol';

/** A decision of a machine that the user's function can take over. `I` is its input and `A` its answer, both JSON. */
export interface Decision<I extends Call['input'] = Call['input'], A = unknown> {
  readonly name: string;
  /** The answer as the machine takes it, or why it is invalid. */
  read(answer: unknown, input: I): { readonly answer: A } | { readonly failure: Failure };
  /** Turns what JavaScript treats alike into the answer that `read` takes, such as `null` into `false`. */
  coerce?(answer: unknown, run: RunCode): unknown;
}

let provided: Sandbox = () => null;

/** No code runs before this. Each run asks the sandbox once, when it begins. */
export function provideSandbox(sandbox: Sandbox): void {
  provided = sandbox;
}

export const mayRun = (code: Code): boolean => provided(code) !== null;

/** The step in progress, if its run has code. Guards have no effects, so their calls could not be recorded otherwise. */
let current: {
  readonly rule: string;
  readonly run: RunCode;
  readonly isStrict: boolean;
  readonly calls: Map<string, Call>;
} | null = null;

export const isWritten = ({ name }: Pick<Decision, 'name'>): boolean => current !== null && current.rule === name;

/** The answer of the user's function. After a failure, the step ends with the machine's own answer, and is then dropped. */
export function ask<I extends Call['input'], A>(decision: Decision<I, A>, input: I, shipped: A): A {
  if (current === null) return shipped;
  const text = JSON.stringify(input);
  const [call, answer] = (current.isStrict ? callStrictly : callRule)(decision, input, shipped, current.run);
  current.calls.set(text, call);
  return answer;
}

/** Calls the user's function. The machine takes its answer if that is valid, and otherwise the shipped one. */
export function callRule<I extends Call['input'], A>(
  decision: Decision<I, A>,
  input: I,
  shipped: A,
  run: RunCode,
): readonly [call: Call, taken: A] {
  const returned = run(JSON.stringify(input));
  const coerced =
    'answer' in returned && decision.coerce ? { answer: decision.coerce(returned.answer, run) } : returned;
  const [call, taken] = judged(decision, input, shipped, coerced);
  const failure = call.differs && returned.likelyCause;
  return failure ? [{ ...call, failure }, shipped] : [call, taken];
}

/** A failed call is a step, so an old run must fail where it did, and with the same words. */
const callStrictly: typeof callRule = (decision, input, shipped, run) => {
  const returned = run(JSON.stringify(input));
  return judged(decision, input, shipped, returned.strictFailure ? { failure: returned.strictFailure } : returned);
};

/** Validates what a function has returned, and compares it with the shipped answer. */
function judged<I extends Call['input'], A>(
  decision: Decision<I, A>,
  input: I,
  shipped: A,
  returned: Returned,
): readonly [call: Call, taken: A] {
  const read = 'failure' in returned ? returned : decision.read(returned.answer, input);
  const call = { rule: decision.name, input, yours: 'answer' in returned ? (returned.answer ?? null) : null, shipped };
  if ('failure' in read) return [{ ...call, differs: true, failure: read.failure }, shipped];
  return [{ ...call, differs: JSON.stringify(read.answer) !== JSON.stringify(shipped), failure: null }, read.answer];
}

const notAllowed: RunCode = () => ({ failure: { kind: 'notAllowed' } });

/** The step of a protocol with one decision replaced. A step with a failed call changes nothing, and has only that effect. */
export function stepWith<P extends ProtocolTypes>(
  protocol: Protocol<P>,
  code: Code,
  isStrict: boolean,
): Protocol<P>['step'] {
  const run = (protocol.sandbox ?? provided)(code) ?? notAllowed;
  const effectOf = (call: Call): Effect<P> => ({ type: 'call', call });
  return (state, event, now) => {
    current = { rule: code.rule, run, isStrict, calls: new Map() };
    try {
      const [next, effects] = protocol.step(state, event, now);
      const calls = [...current.calls.values()];
      // An event that the process ignores with either rule stays ignored.
      if (next === state && effects.length === 0 && !calls.some(({ differs }) => differs)) return [state, effects];
      const failed = calls.find(hasFailed);
      return failed ? [state, [effectOf(failed)]] : [next, [...calls.map(effectOf), ...effects]];
    } finally {
      current = null;
    }
  };
}
