import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { type Forgotten, forgottenIn } from '../../../shared/forgotten';
import { unusual } from '../../../shared/key-sentences';
import type { LogRecord, RecordType } from '../../model/records';
import type { AtomicCommit } from '../../model/state';
import { claimOf } from './claim';
import type { CommitPast } from './course';
import type { Claim } from './kinds';
import { say } from './parts';

// What the story says after the act `forget`.

type Lost = Forgotten<AtomicCommit>;

/** Undo and redo count as a part of `prepared`. */
const recordsOf = ({ before, after }: Lost): readonly LogRecord[] =>
  before.log.filter((record) => !after.log.includes(record) && record.type !== 'undo' && record.type !== 'redo');

/** What the disk had before the act. */
export const had = (lost: Lost): Sentence =>
  say('claim.had.record', { count: lost.count, record: recordsOf(lost)[0]?.type ?? 'redo' });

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

/** Without `end`, a coordinator only repeats its decision. */
const needed: readonly RecordType[] = ['collecting', 'prepared', 'commit', 'abort'];

/** The loss that has broken a transaction. With all rules on, nothing else breaks two-phase commit, so it can be an older one. */
export function lossBehind(past: CommitPast, tx: number, isOnlyCause: boolean): Sentence | null {
  const all = isOnlyCause ? forgottenIn(past).flatMap(recordsOf) : [];
  const older = all.findLast(({ type }) => needed.includes(type));
  const lost = lostRecord(past, tx, needed) ?? (older && lostRecord(past, older.tx, needed));
  return lost ? say('claim.broken.forgot', { name: lost.name, record: lost.record }) : null;
}

/** Corrects the news of an abort that only the loss of a record allows. */
export function despiteLosses(past: CommitPast, tx: number, claim: Claim, step: number): Claim {
  const { kind, actor, about, chapter } = claim;
  if (actor === null || (kind !== 'foundNothing' && kind !== 'helps')) return claim;
  const lost = lostRecord(past, tx, [kind === 'helps' ? 'prepared' : 'commit'], actor);
  if (lost === null || lost.step > step) return claim;
  const because = unusual(say('claim.wouldNotAbort', { record: lost.record }));
  return kind === 'helps'
    ? claimOf('abortsAfterYes', actor, { name: lost.name }, { about, chapter, because, isKey: true })
    : { ...claim, because, isKey: true };
}
