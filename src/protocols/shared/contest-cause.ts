import type { Cause } from '../../engine/contract/cause';
import type { Contest } from '../../engine/contract/contest';
import type { ProcessId } from '../../engine/kernel/ids';
import type { Sentence } from '../../engine/kernel/sentence';

/**
 * The deciding row of a contest, with the owner of each value. `notes` says for each row why it gets to decide.
 * `subject` replaces the name of a row on a narrow card.
 */
export function contestCause(
  process: ProcessId,
  contest: Contest,
  notes: readonly Sentence[],
  subject?: Sentence,
): Cause | undefined {
  const index = contest.rows.findIndex(({ decides }) => decides);
  const row = contest.rows[index];
  if (row?.sign !== '>') return undefined;
  const values = [row.winner, '>', row.loser];
  const owned = [row.name, row.winner, `(${contest.winner})`, '>', row.loser, `(${contest.loser})`];
  const named = [row.name, subject ?? []].flat().map((name) => [name, ...values]);
  return { process, lines: [[...notes.slice(index, index + 1), ...owned], owned, ...named, values] };
}
