import type { ProtocolTypes, RuleId } from './protocol';
import type { Sentence } from './sentence';
import type { Step, Trace } from './trace';
import { last } from './vector';
import type { Setup } from './world';

/** One decision of a protocol, as the user's JavaScript. `source` defines a function with the name `rule`. */
export interface Code {
  readonly rule: string;
  readonly source: string;
}

/** In characters. */
export const longestCode = 4000;
/** With code, a cluster may never come to rest. So a drill, or the opening of a search, ends after this many steps. */
export const mostTestSteps = 3000;
/** What the checker has found if a call fails, instead of the id of an invariant. */
export const failedCallId = 'failed-call';

/** Which decisions of a protocol the user can write, and what their signatures leave out. */
export interface Writable<P extends ProtocolTypes> {
  readonly rules: readonly string[];
  /** For each setting that code cannot be combined with: whether this setup has it. */
  leavesOut?(setup: Setup<P>): Readonly<Record<string, boolean>>;
  refuses?(request: P['request']): boolean;
}

/** Why a call has no valid answer. The text `scenario.callFailure` has a case for each kind. */
export interface Failure {
  readonly kind:
    | ('notAllowed' | 'tooLong' | 'syntax' | 'typeScript' | 'noFunction')
    | ('positional' | 'chance' | 'clock')
    | ('thrown' | 'unknownInput' | 'endless' | 'recursion' | 'memory' | 'hangs')
    | ('type' | 'outsideLog' | 'gap' | 'foreignEntry' | 'thirdNumber' | 'waits');
  /** What was there: an exception, a name or an answer. */
  readonly found?: string;
  readonly expected?: string;
  /** In the source, from 1. For `endless`, QuickJS knows only the last operator or call, which can be before the loop. */
  readonly line?: number;
  readonly column?: number;
}

/** What the user's function has answered, beside the machine's own answer. All values are JSON. */
export interface Call {
  readonly rule: string;
  readonly input: Readonly<Record<string, unknown>>;
  /** Null if the function gave no answer. */
  readonly yours: unknown;
  readonly shipped: unknown;
  /** Whether the process acts differently for it. That includes a failure. */
  readonly differs: boolean;
  readonly failure: Failure | null;
}

export type Returned = ({ readonly answer: unknown } | { readonly failure: Failure }) & {
  /** How the call fails in a run with the earlier behaviour `strict-code`. */
  readonly strictFailure?: Failure;
  /** A mistake in the source. It fails the call only if the answer is not the shipped one. */
  readonly likelyCause?: Failure;
};
/** Calls the user's function with an input in JSON. Without an input, it only checks that the source defines the function. */
export type RunCode = (input: string | null) => Returned;
/** Null if this code may not run. */
export type Sandbox = (code: Code) => RunCode | null;

/** Whether no rule is off or replaced. Only then do the proofs of the papers apply. */
export const isShipped = ({
  rulesOff,
  code,
}: {
  readonly rulesOff: readonly RuleId[];
  readonly code?: Code;
}): boolean => rulesOff.length === 0 && code === undefined;

export const withoutCode = <P extends ProtocolTypes>({ code: _, ...setup }: Setup<P>): Setup<P> => setup;

/** The calls of a step, each input once. */
export const callsIn = <P extends ProtocolTypes>({ effects }: Pick<Step<P>, 'effects'>): readonly Call[] =>
  effects.flatMap((effect) => (effect.type === 'call' ? [effect.call] : []));

export type FailedCall = Call & { readonly failure: Failure };
export const hasFailed = (call: Call): call is FailedCall => call.failure !== null;

/** The call that has stopped this run. It is in the last step. */
export function failedCall<P extends ProtocolTypes>({ setup, steps }: Trace<P>): FailedCall | null {
  const step = setup.code && last(steps);
  return (step && callsIn(step).find(hasFailed)) ?? null;
}

export const failureSentence = ({ kind, found = '', expected = '', line = 0 }: Failure, input?: object): Sentence => ({
  id: 'scenario.callFailure',
  values: { kind, found, wanted: expected, line: String(line), input: input ? JSON.stringify(input) : 'none' },
});
