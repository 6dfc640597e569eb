import type { Past } from '../../../engine/contract/story';
import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import { at, last } from '../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../engine/kernel/world';
import { unusual } from '../../shared/key-sentences';
import { isQuorum, needed, type Phase, type Quorums } from '../model/quorums';
import { reachedBy } from './reached-by';
import type { Claim } from './story/kinds';
import { fact, factClaim, type Milestone } from './story/parts';

// A proposer without a quorum tries forever. The story shows two attempts, says why they fail, and ends.

export type Variant = ProtocolTypes & {
  readonly config: { readonly quorums: Quorums; readonly acceptors: readonly ProcessId[] };
};

const acceptorsReached = <P extends Variant>(world: World<P>, id: ProcessId): readonly ProcessId[] =>
  processOf(world, id)?.status === 'up'
    ? reachedBy(world, id).flatMap((each) => (world.setup.config.acceptors.includes(each.id) ? each.id : []))
    : [];

/** The first phase for which a proposer reaches no quorum. */
export function hopelessPhase<P extends Variant>(world: World<P>, id: ProcessId): Phase | undefined {
  const { quorums, acceptors } = world.setup.config;
  const reached = acceptorsReached(world, id);
  return (['promise', 'accept'] as const).find((phase) => !isQuorum(quorums, acceptors, phase, reached));
}

/** Whether anybody has begun a ballot or asked for one twice since the last act. */
export function hasTriedTwice<P extends Variant>({ milestones, interventions }: Past<P>): boolean {
  const since = last(interventions)?.step ?? -1;
  let count = 0;
  for (let i = milestones.length - 1; count < 2; i--) {
    const each = at(milestones, i);
    if (each === undefined || each.step < since) return false;
    if (each.milestone === 'prepared' || each.milestone === 'asked') count++;
  }
  return true;
}

/** Whether more attempts of a process would show nothing new. */
export const isInVain = <P extends Variant>(past: Past<P>, id: ProcessId): boolean =>
  hasTriedTwice(past) && hopelessPhase(past.head.world, id) !== undefined;

/** Says why a new ballot fails like those before it. Null for other milestones. */
export function inVain<P extends Variant>(past: Past<P>, { milestone, process }: Milestone): Claim | null {
  const phase = milestone === 'prepared' && hasTriedTwice(past) && hopelessPhase(past.head.world, process);
  if (!phase || processOf(past.head.world, process)?.status !== 'up') return null;
  const { quorums, acceptors } = past.setup.config;
  const values = { name: nameIn(past, process), need: needed(quorums, acceptors, phase), of: acceptors.length };
  return factClaim(
    'inVain',
    process,
    values,
    quorums.type === 'grid' ? { because: unusual(fact('because.noLine', { phase })) } : {},
  );
}
