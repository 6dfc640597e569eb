import type { Fate, Receipts } from '../../../../engine/contract/receipt';
import type { Past } from '../../../../engine/contract/story';
import { toArray } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { comingMessages } from '../../../shared/receipts/coming-messages';
import type { Paxos } from '../../model/state';
import { chosenIn, contextOf, stableOf, votesIn } from '../group';
import { hopelessPhase } from '../in-vain';
import { say } from './parts';

export const receipts: Receipts<Paxos> = {
  whyOpen: say('because.nextProposal'),
  truth(past, { request, outcome }) {
    if (request.type === 'read') return { fate: null, isRead: true };
    if (outcome?.type === 'answered' && outcome.result.error !== null) return { fate: { type: 'dropped' } };
    return { fate: fateOf(past, request.value, outcome?.type === 'lost') };
  },
  /** Any proposer can take a value, so there is no election to wait for. */
  availability(world) {
    const up = world.processes.filter(({ id, status }) => status === 'up' && world.setup.config.proposers.includes(id));
    return up.every(({ id }) => hopelessPhase(world, id)) ? 'stuck' : 'writable';
  },
};

function fateOf(past: Past<Paxos>, value: string, isAbandoned: boolean): Fate | null {
  const { world } = past.head;
  if (toArray(past.violations).some(({ invariant }) => invariant === 'one-value-chosen'))
    return { type: 'inconsistent' };
  const chosen = chosenIn(past);
  if (chosen?.value === value) return { type: hasCopy(world, value) ? 'tookEffect' : 'dropped' };
  if (chosen !== null) return { type: 'otherValue' };
  // A promise can still report a vote that its acceptor has replaced since.
  const wasAccepted = [...votesIn(past)].some((vote) => vote.value === value);
  return isAbandoned && !wasAccepted && !hasCopy(world, value) ? { type: 'dropped' } : null;
}

const hasCopy = (world: World<Paxos>, value: string): boolean =>
  world.processes.some((each) => {
    const { proposer, learned } = contextOf(each) ?? {};
    const accepted = [stableOf(each), each.disk.stable, each.disk.writing?.stable].map(
      (stable) => stable?.accepted?.value,
    );
    return [...accepted, proposer?.wanted, learned].includes(value);
  }) || comingMessages(world).some((each) => 'value' in each && each.value === value);
