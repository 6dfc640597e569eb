import type { ProcessId } from '../../../../kernel/ids';
import type { Tally } from '../../../../kernel/story';
import { nameIn, type World } from '../../../../kernel/world';
import { quorumsIn } from '../../model/quorums';
import type { Paxos, PaxosContext } from '../../model/state';
import { contextOf, phaseOf } from '../group';
import { say, tallyOf } from './parts';

/** What each proposer counts: promises, and then acceptors that have accepted its value. */
export const tallies = (world: World<Paxos>): readonly Tally[] =>
  talliesWith(world, ({ proposer }) => proposer.acceptedBy);

export function talliesWith(
  world: World<Paxos>,
  acceptedBy: (knows: PaxosContext) => readonly ProcessId[],
): readonly Tally[] {
  const { acceptors } = world.setup.config;
  return world.processes.flatMap((member) => {
    const phase = phaseOf(member, 'proposer');
    const knows = contextOf(member);
    if (knows === null || (phase !== 'preparing' && phase !== 'proposing')) return [];
    const { ballot, promises, proposal } = knows.proposer;
    const quorums = quorumsIn(world.setup.config.quorums, ballot);
    const value = proposal?.value ?? null;
    // Two proposers can count at once, and a learner counts for itself.
    const name = nameIn(world, member.id);
    const own = { by: member.id, era: ballot, value };
    return phase === 'preparing'
      ? tallyOf(
          world,
          {
            ...{ phase: 'promise', quorums, acceptors, have: promises.map(({ from }) => from) },
            isAnswer: (message) => message.type === 'Promise' && message.ballot === ballot,
          },
          { ...own, of: say('tally.promised', { name }) },
        )
      : tallyOf(
          world,
          {
            ...{ phase: 'accept', quorums, acceptors, have: acceptedBy(knows) },
            isAnswer: (message) => message.type === 'Accepted' && message.ballot === ballot,
          },
          { ...own, of: say('tally.heard', { name }) },
        );
  });
}
