import type { Truth } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, lowerBound, toArray } from '../../../../engine/kernel/vector';
import { type ClientRequest, processOf } from '../../../../engine/kernel/world';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import { actorBefore, isConfirmed } from '../../../shared/receipts/request-history';
import type { Raft } from '../../model/state';
import { contextOf, type Server, stateOf, termOf } from '../cluster';

type Asked = ClientRequest<Raft>;

/** The leader confirms only the start of a handover. It takes effect if the heir wins the term for which TimeoutNow made it campaign. */
export function truthOfHandover(past: Past<Raft>, asked: Asked, heir: ProcessId): Truth {
  // A handover to the leader itself begins nothing.
  if (!isConfirmed(asked) || heir === asked.target) return { fate: null, isRead: true };
  const { world } = past.head;
  const next = toArray(world.requests, asked.id + 1).find((each) => startsHandover(past, each, heir));
  const milestones = toArray(
    past.milestones,
    lowerBound(past.milestones, ({ step }) => step > asked.step),
  ).filter(({ process }) => process === heir);
  const term = milestones.find(
    ({ milestone, step }) =>
      milestone === 'campaigned' &&
      step < (next?.outcome?.step ?? past.steps.length) &&
      at(past.steps, step)?.effects.some((each) => each.type === 'because' && each.rule === 'told-to-campaign'),
  )?.facts.term;
  const begun = { isRead: true, isOnlyBegun: true };
  if (milestones.some(({ milestone, facts }) => milestone === 'leaderElected' && facts.term === term))
    return { ...begun, fate: { type: 'tookEffect' } };
  const server = processOf(world, heir);
  const isCampaigning = server !== undefined && stateOf(server) === 'candidate' && termOf(server) === term;
  const canBeAsked =
    heirOf(processOf(world, asked.target)) === heir ||
    comingMessages(world, heir).some(({ type }) => type === 'TimeoutNow');
  const isOpen = term === undefined ? next === undefined && canBeAsked : isCampaigning;
  return { ...begun, fate: isOpen ? null : { type: 'dropped', how: 'failed' } };
}

/** A request for the handover that is already in progress starts nothing. */
function startsHandover(past: Past<Raft>, asked: Asked, heir: ProcessId): boolean {
  const { request, target, outcome } = asked;
  if (request.type !== 'transfer' || request.to !== heir || target === heir || outcome === null) return false;
  return isConfirmed(asked) && heirOf(actorBefore(past, outcome.step, target)) !== heir;
}

function heirOf(server: Server | undefined): ProcessId | null {
  const role = contextOf(server)?.role;
  return role?.type === 'leader' ? role.heir : null;
}
