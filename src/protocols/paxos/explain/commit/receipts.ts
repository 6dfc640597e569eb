import type { Fate, Receipts } from '../../../../engine/contract/receipt';
import { isOutsideAssumptions } from '../../../../engine/kernel/assumptions';
import { toArray } from '../../../../engine/kernel/vector';
import { type ClientRequest, processOf, type World } from '../../../../engine/kernel/world';
import { isInReach } from '../../../shared/faults/wait';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { handlingOf, partlyGone, wipedSince } from '../../../shared/receipts/request-history';
import type { PaxosCommit } from '../../model/commit/state';
import { hopelessPhase } from '../in-vain';
import { type CommitPast, contextOf, isInDoubt, type Member, outcomeIn, stableOf } from './group';

export const receipts: Receipts<PaxosCommit> = {
  truth: (past, asked) =>
    asked.request.type === 'transfer' ? { fate: fateOf(past, asked) } : { fate: null, isRead: true },
  isSetting: ({ type }) => type === 'refuse',
};

function fateOf(past: CommitPast, asked: ClientRequest<PaxosCommit>): Fate | null {
  const { world } = past.head;
  const milestones = toArray(past.milestones);
  const begins = milestones.flatMap(({ milestone, step }) => (milestone === 'begun' ? step : []));
  const handled = handlingOf(past, asked)?.index;
  if (handled === undefined || !begins.includes(handled)) return asked.outcome === null ? null : { type: 'dropped' };
  // A payer that has forgotten its transfer can begin another. If it had sent its vote, the acceptors cannot tell the two apart.
  const mayForgetVote =
    wipedSince(past, begins[0] ?? 0).includes(asked.target) || past.setup.rulesOff.includes('vote-on-disk');
  if (mayForgetVote && begins.length > 1) return null;
  const isForgotten = handled !== begins.at(-1) || stableOf(processOf(world, asked.target) as Member).vote === null;
  if (isForgotten && !mayForgetVote) return { type: 'dropped' };
  const decided = milestones.flatMap(({ milestone, facts }) =>
    ['decided', 'finished'].includes(milestone) ? facts.decision : [],
  );
  const [decision, other] = new Set([outcomeIn(past).decision ?? [], decided].flat());
  if (other !== undefined) return { type: 'inconsistent' };
  const participants = world.processes.filter(({ kind }) => kind === 'participant');
  const erased = participants.flatMap((each) => (stableOf(each).vote === null ? each.id : []));
  if (decision === 'commit' && erased.length > 0) return partlyGone(past, erased, participants.length);
  const count = blockedIn(world).length;
  if (count > 0) return { type: 'blocked', count };
  if (decision === undefined) return null;
  // Acceptors that have lost their votes can choose again, and a participant in doubt would obey.
  if (decision === 'abort' && isOutsideAssumptions(past) && participants.some(isInDoubt)) return null;
  return decision === 'commit' ? { type: 'tookEffect' } : { type: 'dropped', how: 'aborted' };
}

/** The participants in doubt that reach no leader that knows the outcome or can find it. */
function blockedIn(world: World<PaxosCommit>): readonly Member[] {
  const helpers = world.processes.filter(
    (each) =>
      world.setup.config.leaders.includes(each.id) &&
      (contextOf(each)?.decision != null || !hopelessPhase(world, each.id)),
  );
  const alone = world.processes.filter(
    (each) => each.status === 'up' && isInDoubt(each) && !helpers.some(({ id }) => isInReach(world, each.id, id)),
  );
  return alone.length > 0 && comingMessages(world).some(({ type }) => ['Accepted', 'Commit', 'Abort'].includes(type))
    ? []
    : alone;
}
