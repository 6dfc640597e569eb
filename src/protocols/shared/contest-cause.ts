import type { Cause } from '../../engine/contract/cause';
import type { Contest } from '../../engine/contract/contest';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Sentence } from '../../engine/kernel/sentence';

/** The deciding row of a contest, with the owner of each value. `notes` says for each row why it gets to decide. */
export function contestCause(process: ProcessId, contest: Contest, notes: readonly Sentence[]): Cause | undefined {
  const index = contest.rows.findIndex(({ decides }) => decides);
  const row = contest.rows[index];
  if (row?.sign !== '>') return undefined;
  const parts = [
    { shows: row.name, label: notes[index] ?? '' },
    { shows: row.winner, label: contest.winner },
    { shows: row.sign },
    { shows: row.loser, label: contest.loser },
  ];
  return { process, parts };
}
