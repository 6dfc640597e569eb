import { failedCall } from '../kernel/code';
import { rewind } from '../kernel/run';
import { at } from '../kernel/vector';
import type { AnyTrace } from '../runs/any-trace';

/** What a test has found. */
export interface Harm {
  readonly verdict: 'unsafe' | 'stuck' | 'invalid';
  readonly what: string | null;
  readonly isLeaderless?: boolean;
  readonly trace: AnyTrace;
  /** The commands of a stuck run. Those of other runs follow from their acts. */
  readonly lines?: readonly string[];
}

/** The run up to its first broken invariant, or to its failed call. */
export function harmIn(trace: AnyTrace): Harm | null {
  const broken = at(trace.violations, 0);
  if (broken !== undefined) return { verdict: 'unsafe', what: broken.invariant, trace: rewind(trace, broken.step) };
  return failedCall(trace) && { verdict: 'invalid', what: null, trace };
}
