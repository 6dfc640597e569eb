import type { ExamProgress, Verdict } from '../../engine/exam/verdict';
import type { Code, Failure } from '../../engine/kernel/code';
import type { Carrier } from '../../engine/lessons/carrier';

export interface Order {
  readonly code: Code;
  readonly carrier: Carrier | null;
  /** The user has allowed these before. A carrier can need them to get to `code`. */
  readonly admitted: readonly Code[];
  /** That of the protocol. */
  readonly folder: string;
}

export type Result =
  | { readonly type: 'verdict'; readonly verdict: Verdict }
  /** The code does not compile, or hangs. The page must not run it. */
  | { readonly type: 'rejected'; readonly failure: Failure; readonly input: string | null }
  | { readonly type: 'unavailable' };

export type Report = Result | { readonly type: 'progress'; readonly progress: ExamProgress };

export type WorkerMessage =
  Report | { readonly type: 'calls'; readonly input: string | null } | { readonly type: 'returned' };
