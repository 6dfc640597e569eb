import type { Past } from '../../../../engine/contract/story';
import { last, lowerBound, toArray } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { isInReach } from '../../../shared/faults/wait';
import { about, claim, news } from '../../../shared/story';
import { everyone } from '../../model/members';
import type { Raft } from '../../model/state';
import { membersOf } from '../cluster';
import type { Claim } from './kinds';
import { fact, say } from './say';

/**
 * A server that is not on the leader's list gets no heartbeat. So it campaigns again and again, and each newer term deposes the
 * leader. Once that has happened twice, this claim stands for all those rounds, each of which would end on a healthy cluster.
 */
export function deposedAgain(past: Past<Raft>): Claim | null {
  const { world } = past.head;
  const acted = last(past.interventions)?.step ?? 0;
  const recent = toArray(
    past.milestones,
    lowerBound(past.milestones, ({ step }) => step > acted),
  );
  const win = recent.findLast(({ milestone }) => milestone === 'leaderElected');
  const falls = recent.filter(({ milestone, step }) => milestone === 'steppedDown' && step < Number(win?.step));
  const fall = falls.at(-2);
  if (win === undefined || fall === undefined) return null;
  const listed = everyone(membersOf(world, win.process));
  const outsider = recent.find(
    ({ milestone, process, step }) =>
      milestone === 'campaigned' &&
      step < fall.step &&
      !listed.includes(process) &&
      isInReach(world, process, win.process),
  )?.process;
  if (outsider === undefined) return null;
  return claim('deposedAgain', say('claim.deposedAgain'), news + 1, {
    because: fact('because.deposedAgain', { name: nameIn(past, outsider) }),
    about: about(outsider),
    namesCause: true,
    isKey: true,
  });
}
