import type { ProcessId } from '../kernel/ids';
import type { Sentence } from '../kernel/sentence';

/** What a decision rests on, such as "same log, and S4 > S3". It shows while later steps happen, so it must not describe a passing state. */
export interface Cause {
  /** The process whose card shows it. */
  readonly process: ProcessId;
  /** The forms of its one line, the longest first. A card shows the first that has room, and a screen reader gets the longest. */
  readonly lines: readonly CauseLine[];
}

/** From left to right. A string is a value or a sign, and is bold. */
export type CauseLine = readonly (string | Sentence)[];
