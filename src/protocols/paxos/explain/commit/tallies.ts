import type { Tally } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { newestOf } from '../../model/ballots';
import { isTwoPhase } from '../../model/commit/participant';
import type { CommitStable, PaxosCommit, Vote } from '../../model/commit/state';
import { chosenFrom, chosenVote, decisionFrom, textOf } from '../../model/commit/votes';
import { linesOf, needed } from '../../model/quorums';
import { missingOf, say, tallyOf } from '../story/parts';
import { contextOf, type Member, placeOf, savedVotes, stableOf, votesOf } from './group';
import { isOvertaken } from './place';

type CommitWorld = World<PaxosCommit>;

/** The promises for a new leader, or else the votes that the acceptors have. */
export function tallies(world: CommitWorld): readonly Tally[] {
  const promises = promisesIn(world);
  return promises.length > 0 ? promises : votesIn(world);
}

export function promisesIn(world: CommitWorld): readonly Tally[] {
  const { acceptors, quorums } = world.setup.config;
  return world.processes.flatMap((member) => {
    const knows = contextOf(member);
    if (knows === null || placeOf(member, 'leader') !== 'preparing' || isOvertaken(member, world)) return [];
    const { ballot, promises } = knows;
    return tallyOf(
      world,
      {
        ...{ phase: 'promise', quorums, acceptors, have: promises.map(({ from }) => from) },
        isAnswer: (message) => message.type === 'Promise' && message.ballot === ballot,
      },
      { of: say('tally.promises', { ballot }), by: member.id, era: ballot },
    );
  });
}

/** The votes while they matter. */
function votesIn(world: CommitWorld): readonly Tally[] {
  const { participants } = world.setup.config;
  const isOver = participants.every((id) => {
    const participant = processOf(world, id);
    return participant !== undefined && stableOf(participant).outcome !== null;
  });
  const hasBegun = world.processes.some((member) => stableOf(member).vote !== null);
  return hasBegun && !isOver ? [countVotes(world)] : [];
}

/** One quorum for each participant. Only together they are enough to commit. */
export function countVotes(world: CommitWorld): Tally {
  const { config, rulesOff } = world.setup;
  const { participants, acceptors, quorums } = config;
  const values = { need: needed(quorums, acceptors, 'accept'), of: acceptors.length, quorums: quorums.type };
  return {
    ...{ of: say('tally.votes.commit'), by: 'nobody', slot: null, value: null, era: 'none' },
    note: isTwoPhase({ config }) ? say('tally.votes.twoPhase') : say('tally.votes.note', values),
    enough: decisionFrom(chosenFrom(config, savedVotes(world)), rulesOff) !== null,
    quorums: participants.map((id, i) => ({ ...quorumOf(world, id, i), need: values.need })),
  };
}

/** The acceptors that have the chosen vote of this participant, or else its newest. Of a grid, only the fullest row is shown. */
function quorumOf(world: CommitWorld, id: ProcessId, i: number): Omit<Tally['quorums'][number], 'need'> {
  const { config } = world.setup;
  const { acceptors, quorums } = config;
  const membersOf = (ids: readonly ProcessId[]) => ids.flatMap((each) => processOf(world, each) ?? []);
  const vote: Vote | null =
    chosenVote(config, savedVotes(world), i) ??
    newestOf(membersOf(acceptors).flatMap((member) => stableOf(member).votes[i] ?? []));
  const isIn = (stable: CommitStable): boolean =>
    vote !== null && votesOf(stable).some((votes) => textOf(votes[i] ?? null) === textOf(vote));
  const saved = (row: readonly Member[]): number => row.filter(({ disk }) => isIn(disk.stable)).length;
  const rows = quorums.type === 'grid' ? linesOf(quorums.columns, acceptors, 'accept') : [acceptors];
  const [members = []] = rows.map(membersOf).sort((a, b) => saved(b) - saved(a));
  const have = members.filter((member) => isIn(stableOf(member)));
  const missing = members.filter((member) => !have.includes(member));
  const name = nameIn(world, id);
  return {
    name: say(vote?.value === 'aborted' ? 'tally.no' : 'tally.yes', { name }),
    have: have.map((member) => ({ id: member.id, coming: !isIn(member.disk.stable) })),
    missing: missing.map((member) =>
      missingOf(member.id, isRunning(member) ? 'noVote' : 'diedWithout', { name, acceptor: nameIn(world, member.id) }),
    ),
  };
}
