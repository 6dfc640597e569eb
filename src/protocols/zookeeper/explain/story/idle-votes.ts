import { oncePer } from '../../../../engine/kernel/once-per';
import { actorOf, arrivalIn } from '../../../../engine/kernel/run';
import type { Step } from '../../../../engine/kernel/trace';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import { hasQuorumOfVotes } from '../../model/election/election';
import type { ZooKeeper } from '../../model/state';

/** Whether a server hears a vote, and at most records it. In a large cluster, three of four steps of an election are like that. */
export const keepsVote = (step: Step<ZooKeeper> | undefined): boolean =>
  step !== undefined &&
  arrivalIn(step)?.message.type === 'NOTIFICATION' &&
  step.effects.every(
    (effect) => effect.type === 'startTimer' || (effect.type === 'because' && effect.rule === 'vote-kept'),
  );

/** A step changes one server, so the votes that the others have received need no new count. */
export const hasEnoughVotes = oncePer(hasQuorumOfVotes);

/** Of a ballot box, the story reads only whether it has a quorum. */
export function isIdleVote(step: Step<ZooKeeper>, before: World<ZooKeeper>, after: World<ZooKeeper>): boolean {
  const actor = actorOf(step);
  if (actor === null || !keepsVote(step)) return false;
  const [was, now] = [processOf(before, actor), processOf(after, actor)];
  return (
    isRunning(was) &&
    isRunning(now) &&
    was.state.value === now.state.value &&
    hasEnoughVotes(was.state.context) === hasEnoughVotes(now.state.context)
  );
}
