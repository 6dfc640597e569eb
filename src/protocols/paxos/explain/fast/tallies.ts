import type { Tally } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, type World } from '../../../../engine/kernel/world';
import { sendersTo } from '../../../shared/upcoming';
import { newestOf } from '../../model/ballots';
import type { FastPaxos } from '../../model/fast/state';
import { isFast, votesIn } from '../../model/fast/votes';
import { quorumsIn } from '../../model/quorums';
import type { PaxosContext, Proposal } from '../../model/state';
import { contextOf, phaseOf } from '../group';
import { say, tallyOf } from '../story/parts';
import { talliesWith, unheard, withEvidence } from '../story/tallies';

export const tallies = (world: World<FastPaxos>): readonly Tally[] =>
  withEvidence(world, counts(world), (_, by, knows) => reportedTo(world, by, knows));

/** The votes of a fast ballot from which a proposer has picked its value. Null if the newest reported ballot is not fast. */
function reportedTo(world: World<FastPaxos>, by: ProcessId, { proposer: { promises } }: PaxosContext): Tally | null {
  const { quorums, acceptors } = world.setup.config;
  const votes = promises.flatMap(({ from, accepted }) => (accepted === null ? [] : { ...accepted, from }));
  const ballot = newestOf(votes)?.ballot ?? 0;
  if (!isFast(world.setup, ballot)) return null;
  const newest = votes.filter((vote) => vote.ballot === ballot);
  const missing = acceptors.filter((id) => promises.every(({ from }) => from !== id)).map((id) => unheard(world, id));
  return {
    ...{ of: say('tally.reported', { ballot, name: nameIn(world, by) }), by, era: ballot },
    ...{ slot: null, value: null, enough: false },
    note: say('tally.fast', { need: quorums.fast, count: acceptors.length }),
    quorums: [...new Set(newest.map(({ value }) => value))].sort().map((value) => ({
      ...{ name: say('tally.value', { value }), need: quorums.fast, missing },
      have: newest.flatMap((vote) => (vote.value === value ? { id: vote.from, coming: false } : [])),
    })),
  };
}

/** What each proposer waits for: promises, acceptors that have accepted one value, or the votes of a fast ballot. */
export function counts(world: World<FastPaxos>): readonly Tally[] {
  const others = talliesWith(world, (knows) => {
    const { ballot, proposal } = knows.proposer;
    return votesIn(knows, ballot).find(({ value }) => value === proposal?.value)?.by ?? [];
  });
  const counting = world.processes.flatMap((member) => {
    const knows = contextOf(member);
    return knows !== null && phaseOf(member, 'proposer') === 'counting' ? [fastTally(world, member.id, knows)] : [];
  });
  return [...others, ...counting];
}

/** In a fast ballot, several values can have votes. Each has a quorum of its own. */
function fastTally(world: World<FastPaxos>, by: ProcessId, knows: PaxosContext): Tally {
  const { quorums, acceptors } = world.setup.config;
  // Votes on their way count too.
  const coming: Proposal[] = [];
  sendersTo(world, by, (message) => message.type === 'Accepted' && coming.push(message) > 0);
  const ballot = Math.max(1, knows.proposer.ballot, newestOf([...Object.values(knows.heard), ...coming])?.ballot ?? 0);
  const heard = votesIn(knows, ballot);
  const values = new Set([...heard, ...coming.filter((vote) => vote.ballot === ballot)].map(({ value }) => value));
  const countOf = (value: string | null): Tally => {
    const elsewhere = heard.flatMap((vote) => (vote.value === value ? [] : vote.by));
    return tallyOf(
      world,
      {
        ...{ phase: 'accept', quorums: quorumsIn(quorums, ballot) },
        have: heard.find((vote) => vote.value === value)?.by ?? [],
        acceptors: acceptors.filter((id) => !elsewhere.includes(id)),
        isAnswer: (message) => message.type === 'Accepted' && message.ballot === ballot && message.value === value,
      },
      { by, era: ballot, of: say('tally.votes', { ballot }) },
    );
  };
  const [first = null, ...others] = [...values].sort();
  const tally = countOf(first);
  // A proposer that waits also hears the classic ballot of another one.
  if (ballot > quorums.ballots) return { ...tally, of: say('tally.heard', { name: nameIn(world, by) }) };
  const note = say('tally.fast', { need: quorums.fast, count: acceptors.length });
  const named = [first, ...others].flatMap((value) =>
    countOf(value).quorums.map((quorum) => ({
      ...quorum,
      name: value === null ? null : say('tally.value', { value }),
    })),
  );
  return { ...tally, note, quorums: named };
}
