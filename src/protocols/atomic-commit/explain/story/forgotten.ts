import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { type Forgotten, forgottenIn } from '../../../shared/forgotten';
import type { LogRecord, RecordType } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import type { CommitPast } from './course';
import { fact } from './parts';

// What the story says after the act `forget`.

type Lost = Forgotten<AtomicCommit>;

/** Undo and redo count as a part of `prepared`. */
const recordsOf = ({ before, after }: Lost): readonly LogRecord[] =>
  before.log.filter((record) => !after.log.includes(record) && record.type !== 'undo' && record.type !== 'redo');

/** What the disk had before the act. */
export const had = (lost: Lost): Sentence =>
  fact('claim.had.record', { count: lost.count, record: recordsOf(lost)[0]?.type ?? 'redo' });

/** The newest loss of a record of this transaction, with the oldest such record that it took. */
export function lostRecord(
  past: CommitPast,
  tx: number,
  types: readonly RecordType[],
  process?: ProcessId,
): { readonly name: string; readonly record: RecordType; readonly step: number } | null {
  for (const lost of forgottenIn(past).toReversed()) {
    const found = recordsOf(lost).find((record) => record.tx === tx && types.includes(record.type));
    if (found !== undefined && (process ?? lost.process) === lost.process)
      return { name: lost.name, record: found.type, step: lost.step };
  }
  return null;
}
