import type { ProcessId } from '../kernel/ids';
import type { Sentence } from '../kernel/sentence';

/** A request that its process answers at once, from what it has learned. */
export interface LastRequest {
  /** These processes crash before it. */
  readonly crashing: readonly ProcessId[];
  readonly to: ProcessId;
  /** As you type it after the name of the process. */
  readonly request: string;
  /** The values that a learner might expect, with the right one among them. */
  readonly values: readonly string[];
  readonly because: Sentence;
}
