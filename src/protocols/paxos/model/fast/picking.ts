import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { newestOf } from '../ballots';
import { needed, type Quorums, quorumsIn } from '../quorums';
import type { Proposal } from '../state';

export interface Picked {
  readonly ballot: number;
  readonly value: string;
  /** Whether the proposer must take it. Otherwise any value would do. */
  readonly isForced: boolean;
  /** How many acceptors reported each value, the most frequent first. */
  readonly votes: readonly { readonly value: string; readonly count: number }[];
  /** With so many of these votes, a value may be chosen: all acceptors that were not asked may have it too. */
  readonly least: number;
}

/** The numbers behind a choice, for "Why?". */
export const factsOf = (picked: Picked | null): Facts => ({
  votes: picked?.votes.map(({ value, count }) => `${value}: ${count}`) ?? [],
  have: picked?.votes[0]?.count ?? 0,
  least: picked?.least ?? 0,
});

/**
 * Picks a value from the reports of a group of acceptors (O4 in Lamport's paper). Only the votes of the newest ballot matter. In
 * a fast ballot they can differ. The quorum rules allow only one value that may be chosen, and it has the most votes. Null:
 * nobody has voted.
 */
export function pick(
  reports: readonly (Proposal | null)[],
  quorums: Quorums,
  acceptors: readonly ProcessId[],
): Picked | null {
  const all = reports.flatMap((report) => report ?? []);
  const ballot = newestOf(all)?.ballot;
  if (ballot === undefined) return null;
  const values = all.filter((vote) => vote.ballot === ballot).map(({ value }) => value);
  // If two values have equally many votes, their names decide. Acceptors that recover alone must all pick the same
  // value.
  const votes = [...new Set(values)]
    .map((value) => ({ value, count: values.filter((each) => each === value).length }))
    .sort((a, b) => b.count - a.count || (a.value < b.value ? -1 : 1));
  const least = reports.length + needed(quorumsIn(quorums, ballot), acceptors, 'accept') - acceptors.length;
  const { value = '', count = 0 } = votes[0] ?? {};
  return { ballot, value, isForced: votes.length === 1 || count >= least, votes, least };
}
