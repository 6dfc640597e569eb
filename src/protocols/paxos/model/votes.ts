import type { ProcessId } from '../../../engine/kernel/ids';
import { mapEntries, mapGet, mapSet, type PersistentMap } from '../../../engine/kernel/persistent-map';
import type { Proposal } from './state';

/** Every proposal that one acceptor has ever had on its disk, in one instance of Paxos. */
export type PastVotes = readonly { readonly value: string; readonly ballots: PersistentMap<number> }[];
export const noVotes: PastVotes = [];

export interface Voter {
  readonly id: ProcessId;
  readonly votes: PastVotes;
}

/** Whether these acceptors choose a proposal of this ballot. */
export type Suffices = (ids: readonly ProcessId[], ballot: number) => boolean;

const ballotsFor = (votes: PastVotes, value: string): PersistentMap<number> =>
  votes.find((each) => each.value === value)?.ballots ?? null;

export const hasVote = (votes: PastVotes, { ballot, value }: Proposal): boolean =>
  mapGet(ballotsFor(votes, value), String(ballot)) !== undefined;

export function withVote(votes: PastVotes, proposal: Proposal): PastVotes {
  if (hasVote(votes, proposal)) return votes;
  const { ballot, value } = proposal;
  const ballots = mapSet(ballotsFor(votes, value), String(ballot), ballot);
  return [...votes.filter((each) => each.value !== value), { value, ballots }];
}

/** A value is chosen with the vote that completes a quorum, even if no process has counted it yet. */
export function isChosen(voters: readonly Voter[], suffices: Suffices, proposal: Proposal): boolean {
  const ids = voters.filter(({ votes }) => hasVote(votes, proposal)).map(({ id }) => id);
  return suffices(ids, proposal.ballot);
}

/** A chosen proposal with such a value, in a ballot below `limit`. */
export function findChosen(
  voters: readonly Voter[],
  suffices: Suffices,
  fits: (value: string) => boolean,
  limit = Number.POSITIVE_INFINITY,
): Proposal | null {
  for (const { votes } of voters)
    for (const { value, ballots } of votes)
      for (const [, ballot] of fits(value) ? mapEntries(ballots) : [])
        if (ballot < limit && isChosen(voters, suffices, { ballot, value })) return { ballot, value };
  return null;
}

/** The other value that is chosen too, if this vote has chosen one. */
export function rivalOf(voters: readonly Voter[], suffices: Suffices, vote: Proposal): string | null {
  if (!isChosen(voters, suffices, vote)) return null;
  return findChosen(voters, suffices, (value) => value !== vote.value)?.value ?? null;
}
