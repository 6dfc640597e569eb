import type { Tally } from '../../engine/contract/story';
import type { Sentence } from '../../engine/kernel/sentence';

/** Says how many votes win. Null if several quorums must agree, because then no single number is enough. */
export function neededNote([quorum, other]: Tally['quorums']): Sentence | null {
  return quorum === undefined || other !== undefined ? null : { id: 'story.needed', values: { need: quorum.need } };
}

/** The tally of an election in which no candidate is ahead. `votes` has a number for each candidate. Null if one is ahead. */
export function tieTally(votes: readonly number[], note: Sentence | null): Tally | null {
  const most = Math.max(...votes);
  const tied = votes.filter((each) => each === most).length;
  if (tied < 2) return null;
  const values = { tied, count: votes.length, votes: most, areAll: tied === votes.length };
  return {
    of: { id: 'story.tie', values },
    by: 'nobody',
    slot: null,
    value: null,
    era: 'vacant',
    enough: false,
    note,
    quorums: [],
  };
}
