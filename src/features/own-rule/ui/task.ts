import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Exam, WritableRule } from '../../../engine/contract/exam';

/** A rule to write, with its protocol. */
export interface Task {
  readonly entry: ProtocolEntry;
  readonly exam: Exam;
  readonly rule: WritableRule;
}
