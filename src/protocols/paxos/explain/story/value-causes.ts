import type { Cause, CausePart } from '../../../../engine/contract/cause';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Proposal } from '../../model/state';
import { say } from './parts';

/** The value that binds a proposer, and who reported it. `instead` is what it replaces. */
export const reportedCause = (
  process: ProcessId,
  { value, from }: Pick<Proposal, 'value'> & { readonly from: string },
  instead: CausePart | null,
): Cause => ({
  process,
  parts: [...(instead ? [instead, { shows: '→' }] : [{ shows: say('cause.keeps') }]), { shows: value }],
  note: say('cause.accepted', { from, value }),
});

/** More values do not fit on a card. */
const mostValues = 3;

/** After a fast ballot, the reports can differ. `votes` has the most frequent value first, as "x: 2". */
export function countedCause(process: ProcessId, votes: readonly string[], value: string): Cause {
  const heard = votes.slice(0, mostValues).map((each): CausePart => {
    const end = each.lastIndexOf(': ');
    const label = say('cause.votes', { count: Number(each.slice(end + 2)) });
    return { shows: each.slice(0, end), label, isFaint: true };
  });
  return { process, parts: [...heard, { shows: '→' }, { shows: value, label: say('cause.possible') }] };
}
