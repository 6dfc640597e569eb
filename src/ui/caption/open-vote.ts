import type { Place, Tally } from '../../engine/contract/story';
import { voteIn } from '../../engine/story/changed-votes';

export interface Candidate {
  readonly name: string;
  readonly votes: number;
}

/**
 * The candidates of an undecided vote, from the cards, in their order. A voter that has lost its own vote keeps its place, with zero votes.
 * Empty if the usual tally says more: one candidate is left or has a majority, or most processes have a leader.
 */
export function openVote(
  places: readonly Place[],
  names: readonly string[],
  tally: Tally | null,
): readonly Candidate[] {
  const votes = places.map(voteIn);
  const candidates = names
    .map((name) => ({ name, votes: votes.filter((vote) => vote === name).length }))
    .filter((candidate, i) => candidate.votes > 0 || votes[i] !== null);
  if (candidates.filter((candidate) => candidate.votes > 0).length < 2) return [];
  if (tally !== null) return tally.enough || tally.by !== 'nobody' ? [] : candidates;
  const group = places.find(voteIn)?.group;
  const voters = places.filter((place) => place.group === group);
  const hasLeader = voters.some(({ role }) => role === 'leads');
  const led = voters.filter(({ role }) => hasLeader && (role === 'leads' || role === 'follows')).length;
  return 2 * Math.max(led, ...candidates.map((candidate) => candidate.votes)) > voters.length ? [] : candidates;
}
