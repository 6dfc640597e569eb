import type { Call } from '../kernel/code';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Recipe } from '../kernel/trace';
import type { Parts } from '../scenario/parts';

/** The result of an exam, as plain data that a worker can send. */
export interface Verdict {
  readonly rule: string;
  readonly verdict: 'unsafe' | 'stuck' | 'invalid' | 'different' | 'same';
  /** The id of the broken invariant, or the command that a stuck run fails. For `invalid`, see the failure of `call`. */
  readonly what: string | null;
  /** Whether a stuck run needs a leader, and ends without one. */
  readonly isLeaderless: boolean;
  /** `drill:ID` or `search:ID`. */
  readonly foundBy: string | null;
  /** The last call that differs from the shipped rule. */
  readonly call: Call | null;
  /** The run of a finding, and the same as a scenario without a title. */
  readonly run: Recipe<ProtocolTypes> | null;
  readonly scenario: Parts | null;
  /** The number of different inputs that the function got. */
  readonly cases: number;
  /** The searches that reached their limit. */
  readonly stopped: readonly string[];
}

export interface ExamProgress {
  /** The test in progress, as in `foundBy`. */
  readonly test: string;
  readonly done: number;
  readonly tests: number;
  readonly cases: number;
}
