import type { Cause } from '../../../../engine/contract/cause';
import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn } from '../../../../engine/kernel/world';
import { votesCause } from '../../../shared/votes-cause';
import type { PaxosCommit, Value } from '../../model/commit/state';
import type { Milestone } from '../story/parts';

/** The votes that the promises have reported to a leader. */
export function foundVotes(past: Past<PaxosCommit>, { process, facts }: Milestone): Cause {
  const [free, votes] = [facts.free as readonly ProcessId[], facts.votes as readonly Value[]];
  const answers = past.setup.config.participants.map((id, i) => ({
    name: nameIn(past, id),
    isYes: free.includes(id) ? null : votes[i] === 'prepared',
  }));
  return votesCause(process, answers, 'unfound');
}
