import type { Instant, ProcessId, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Trace } from '../kernel/trace';

/** What a protocol with a lasting leader contributes to the last sentence of an election. */
export interface Elections<P extends ProtocolTypes> {
  /** The milestone with which a winner begins to lead. */
  readonly milestone: string;
  /** The kinds of claims that give way to that sentence. Any other one, such as the fate of a write, stays. */
  readonly replaces: readonly string[];
  /** The kinds of claims that name the winner and the fate of a write. They stay, and get the reason for the win. */
  readonly withFate?: readonly string[];
  /** The page asks only while all rules hold and the winner still leads. */
  result(past: Trace<P>, win: Win): ElectionResult;
  /** What the logs with which the run began have lost since a step. Null if that is nothing. */
  repair?(past: Trace<P>, since: number): Sentence | null;
}

export interface Win {
  readonly process: ProcessId;
  readonly step: StepIndex;
  readonly at: Instant;
}

export interface ElectionResult {
  /** Names the winner, and its epoch, term or ballot. */
  readonly says: Sentence;
  /** Why it has won, in at most 56 characters, 25 in Chinese. Null unless the run shows that. */
  readonly because: Sentence | null;
  readonly absent?: Absent | null;
}

/** A server that was down during an election, although its disk shows a newer log or epoch than that of the winner. */
export interface Absent {
  readonly process: ProcessId;
  readonly newer: 'log' | 'epoch';
}
