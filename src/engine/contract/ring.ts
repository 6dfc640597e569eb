import type { ProcessId } from '../kernel/ids';
import type { Sentence } from '../kernel/sentence';

/** A timer that a card shows as a ring. `process.timers` has its start and its end. */
export interface Ring {
  /** The process that runs the timer. For the session of a client, that is a server. */
  readonly owner: ProcessId;
  readonly timer: string;
  /** What people call it, such as "election timeout". Rings with the same name share a scale. */
  readonly name: Sentence;
  /** What fills it, and what happens when it is empty. */
  readonly meaning: Sentence;
  /** The longest time that the protocol gives it. Null: the time that it was started with. */
  readonly longestMs: number | null;
  /** Its card also has the time as a number, or the setup fixes it, so a question has nothing to hide. */
  readonly isGiven?: true;
}
