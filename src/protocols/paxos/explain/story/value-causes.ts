import type { Cause, CauseLine } from '../../../../engine/contract/cause';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Proposal } from '../../model/state';
import { say } from './parts';

/** The value that binds a proposer, and who reported it. `instead` is what it replaces. */
export function reportedCause(
  process: ProcessId,
  { value, from }: Pick<Proposal, 'value'> & { readonly from: string },
  instead: CauseLine[number] | null,
): Cause {
  const line = instead === null ? [say('cause.keeps'), value] : [instead, '→', value];
  const notes = [say('cause.accepted', { from, value }), say('cause.from', { from })];
  return { process, lines: [...notes.map((note) => [...line, note]), line] };
}

/** More values do not fit on a card. */
const mostValues = 3;

/** After a fast ballot, the reports can differ. `votes` has the most frequent value first, as "x: 2". */
export function countedCause(process: ProcessId, votes: readonly string[], value: string): Cause {
  const heard = (countOf: (count: number) => CauseLine[number]): CauseLine =>
    votes.slice(0, mostValues).flatMap((each) => {
      const end = each.lastIndexOf(': ');
      return [each.slice(0, end), countOf(Number(each.slice(end + 2)))];
    });
  const long = [...heard((count) => say('cause.votes', { count })), '→', value, say('cause.possible')];
  return { process, lines: [long, [...heard((count) => `×${count}`), '→', value]] };
}
