import { hasBrokenAssumption } from '../../../../engine/contract/broken-assumptions';
import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { nameIn, processOf } from '../../../../engine/kernel/world';
import type { Paxos } from '../../model/state';
import { chosenIn, contextOf } from '../group';
import { fact, say } from './parts';

/** More do not fit into a reason. */
const mostNames = 5;

/** The acceptors that have chosen the first value, and the others on which a newer ballot has relied. */
export function quorumsApart(past: Past<Paxos>): Sentence | null {
  const chosen = chosenIn(past);
  if (chosen === null || !past.setup.rulesOff.includes('quorums-meet')) return null;
  const namesOf = (ids: readonly ProcessId[]) => ids.map((id) => nameIn(past, id)).toSorted();
  for (const member of past.head.world.processes) {
    const { proposal, promises = [] } = contextOf(member)?.proposer ?? {};
    if (!proposal || promises.length === 0 || proposal.ballot <= chosen.ballot || proposal.value === chosen.value)
      continue;
    const [accepted, promised] = [namesOf(chosen.by), namesOf(promises.map(({ from }) => from))];
    if (accepted.length + promised.length <= mostNames && !accepted.some((name) => promised.includes(name)))
      return say('because.apart', { name: nameIn(past, member.id), chosen: chosen.value, accepted, promised });
  }
  return null;
}

/** How a proposer has come to propose another value than the chosen one, if one rule about the reports of phase 1 is off, or a disk has lost it. */
export function whyOther(past: Past<Paxos>, invariant: string, values: Facts): Sentence | null {
  const { head, setup } = past;
  const promises = contextOf(processOf(head.world, values.process as ProcessId))?.proposer.promises ?? [];
  if (invariant !== 'later-ballots-agree' || promises.length === 0) return null;
  const reporter = promises.find(({ accepted }) => accepted?.value === values.chosen);
  if (!reporter && hasBrokenAssumption(past)) return fact('because.notReported', values);
  const rule = reporter ? 'takes-newest-value' : 'reports-accepted';
  const from = reporter ? nameIn(head.world, reporter.from) : 'none';
  return setup.rulesOff.join() === rule ? say('because.ignoresReport', { ...values, from }) : null;
}
