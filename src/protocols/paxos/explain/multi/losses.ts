import type { Past } from '../../../../engine/contract/story';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, slice } from '../../../../engine/kernel/vector';
import { nameIn } from '../../../../engine/kernel/world';
import { unusual } from '../../../shared/key-sentences';
import type { MultiPaxos } from '../../model/multi/state';
import type { Claim } from '../story/kinds';
import { claimOf, fact, type Milestone } from '../story/parts';

/** The end of a ballot is news if it has led, or if clients have waited for it. */
export function stepsDown(past: Past<MultiPaxos>, reached: Milestone, values: Facts): Claim | null {
  const effects = at(past.steps, reached.step)?.effects ?? [];
  const count = effects.filter((each) => each.type === 'reply' && each.result.error === 'NOTLEADER').length;
  const wasLeader = hasLed(past, reached);
  if (!wasLeader && count === 0) return null;
  const kind = wasLeader && past.setup.config.prepares === 'once' ? 'stepsDown' : 'givesUp';
  const because = count > 0 ? unusual(fact('because.sendsAway', { count })) : whyGivenUp(past, reached);
  return claimOf(kind, reached.process, values, { because });
}

/** A client whose value has a slot waits until that slot is chosen, and the next leader may leave it empty. */
function whyGivenUp({ head: { world } }: Past<MultiPaxos>, { process, step }: Milestone): Sentence {
  const count = [...slice(world.requests)].filter(
    (each) => each.target === process && each.step < step && (each.outcome?.step ?? Infinity) > step,
  ).length;
  return count > 0 ? unusual(fact('because.stillWaits', { count })) : fact('because.givesUp');
}

/** A server that has lost its disk can use a ballot again, so only its newest attempt counts. */
const hasLed = ({ milestones }: Past<MultiPaxos>, { process, facts }: Milestone): boolean =>
  [...slice(milestones)].findLast(
    (each) =>
      ['prepared', 'leads'].includes(each.milestone) && each.process === process && each.facts.ballot === facts.ballot,
  )?.milestone === 'leads';

/** The last client that has lost its slot to the value of another leader. */
export function lostValue({ head: { world } }: Past<MultiPaxos>): Claim | null {
  const lost = [...slice(world.requests)].flatMap(({ target: process, request, outcome }) =>
    outcome?.type === 'answered' && outcome.result.error === 'LOST' ? [{ process, request, step: outcome.step }] : [],
  );
  const newest = lost.toSorted((a, b) => a.step - b.step).at(-1);
  if (newest === undefined) return null;
  const { process, request, step } = newest;
  const count = lost.filter((each) => each.step === step).length;
  return claimOf('lost', process, { name: nameIn(world, process), value: request.value, count }, { step });
}
