import type { ProcessId } from '../kernel/ids';
import type { Sentence } from '../kernel/sentence';
import type { Token } from './story';

/** What a decision rests on, such as "S4 > S3, by id". It shows while later steps happen, so it must not describe a passing state. */
export interface Cause {
  /** The process whose card shows it. */
  readonly process: ProcessId;
  /** One line, from left to right. */
  readonly parts: readonly CausePart[];
  /** Small words below the whole line. Then no part has a label. */
  readonly note?: Sentence;
}

export interface CausePart {
  /** A value or a sign, its name, or a mark. */
  readonly shows: string | Sentence | Token;
  /** Small words below it, such as whose value it is. */
  readonly label?: string | Sentence;
  /** A value that was replaced. */
  readonly isFaint?: true;
}
