import { type ProcessId, processId } from '../../../engine/kernel/ids';
import type { TransactionId } from './messages';
import { hasRecord, type Stable } from './records';
import type { CommitConfig } from './state';

// Recovery from a total failure (BHG 7.5; Skeen 1985). The last processes to fail may decide: they saw all others fail.

/** What the disk of a failed process shows: whether it had PreCommit, and which processes failed before it. */
export interface LastSeen {
  readonly isCommittable: boolean;
  readonly down: readonly ProcessId[];
}
/** The processes that have restarted in doubt. */
export type Returned = Readonly<Record<number, LastSeen>>;

export const lastSeenBy = ({ log }: Stable, tx: TransactionId | null): LastSeen => ({
  isCommittable: hasRecord(log, tx, 'precommit'),
  down: log.flatMap((record) =>
    record.tx === tx && record.type === 'down' && record.value !== null ? [processId(record.value)] : [],
  ),
});

const everybody = ({ coordinator, participants }: CommitConfig): readonly ProcessId[] => [coordinator, ...participants];

/** The candidates for the last process to fail. No restarted process saw them fail. */
const lastToFail = (config: CommitConfig, returned: Returned): readonly ProcessId[] =>
  everybody(config).filter((id) => Object.values(returned).every(({ down }) => !down.includes(id)));

/**
 * The processes that must restart before the others can decide. BHG assume that all survivors see a failure at once. Here
 * each has its own timer. So if some candidates have PreCommit and others do not, an absent process may have decided either
 * way, and the others wait for all processes.
 */
export function awaitedBy(config: CommitConfig, returned: Returned): readonly ProcessId[] {
  const isAbsent = (id: ProcessId): boolean => returned[id] === undefined;
  const last = lastToFail(config, returned);
  if (last.some(isAbsent)) return last.filter(isAbsent);
  const agree = new Set(last.map((id) => returned[id]?.isCommittable)).size === 1;
  return agree ? [] : everybody(config).filter(isAbsent);
}

/** The termination rules TR3 and TR4 over the last to fail; null while some of them are absent. */
export function decisionOfLast(config: CommitConfig, returned: Returned): 'commit' | 'abort' | null {
  if (awaitedBy(config, returned).length > 0) return null;
  return lastToFail(config, returned).some((id) => returned[id]?.isCommittable === true) ? 'commit' : 'abort';
}
