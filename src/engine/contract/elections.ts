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
  /** Why it has won, in at most 59 characters, 30 in Chinese. Null unless the run shows that. */
  readonly because: Sentence | null;
  /** What a reader needs to check that reason on the cards. It follows if the line has room. */
  readonly detail?: Sentence | null;
  readonly absent?: Absent | null;
}

/** Voters that could not take part in an election. */
export interface Absent {
  readonly processes: readonly ProcessId[];
  readonly cause: 'down' | 'paused' | 'cut' | 'mixed';
  /** What the disk of the only one has that is newer than the winner's. */
  readonly newer: 'log' | 'epoch' | null;
}
