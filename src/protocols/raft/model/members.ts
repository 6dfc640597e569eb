import type { ProcessId } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { majority } from '../../shared/quorum';

type Ids = readonly ProcessId[];

/**
 * Who belongs to the cluster. During a joint change (Ongaro 2014, section 4.3) `outgoing` has the voters from before, and every
 * decision needs a majority of both lists. Learners receive the log, but nobody counts them.
 */
export interface Members {
  readonly voters: Ids;
  readonly outgoing: Ids;
  readonly learners: Ids;
  /** Voters of the outgoing list that become learners when the joint change ends. */
  readonly demoted: Ids;
}

export const membersOf = (voters: Ids, learners: Ids = []): Members => ({
  voters,
  outgoing: [],
  learners,
  demoted: [],
});

export const isVoter = ({ voters, outgoing }: Members, id: ProcessId): boolean =>
  voters.includes(id) || outgoing.includes(id);

export const votersOf = oncePer(({ voters, outgoing }: Members): Ids => [...new Set([...voters, ...outgoing])]);

/** Everybody who receives the log. */
export const everyone = oncePer(
  ({ voters, outgoing, learners }: Members): Ids => [...new Set([...voters, ...outgoing, ...learners])],
);

export type Poll = 'won' | 'lost' | 'pending';

/** Counts votes. It is lost once the servers that have not refused are too few. */
export function poll(members: Members, votes: Readonly<Record<number, boolean>>): Poll {
  if (isMajority(members, (id) => votes[id] === true)) return 'won';
  return isMajority(members, (id) => votes[id] !== false) ? 'pending' : 'lost';
}

/** During a joint change, both lists must agree. Otherwise the old and the new majority could elect different leaders. */
export const isMajority = ({ voters, outgoing }: Members, agrees: (id: ProcessId) => boolean): boolean =>
  isMajorityOf(voters, agrees) && isMajorityOf(outgoing, agrees);

/** Without voters nobody can object, so an empty list does not change the result. */
function isMajorityOf(ids: Ids, agrees: (id: ProcessId) => boolean): boolean {
  let missing = majority(ids.length);
  for (const id of ids) if (agrees(id) && --missing === 0) return true;
  return ids.length === 0;
}

/** The last log index that a majority has. `matchOf` returns the last index that a server has. */
export const agreedIndex = ({ voters, outgoing }: Members, matchOf: (id: ProcessId) => number): number =>
  Math.min(agreedIn(voters, matchOf), agreedIn(outgoing, matchOf));

function agreedIn(ids: Ids, matchOf: (id: ProcessId) => number): number {
  // An empty list sets no limit.
  if (ids.length === 0) return Number.POSITIVE_INFINITY;
  const matches = ids.map(matchOf);
  // For so few servers, counting is faster than sorting.
  let agreed = 0;
  for (const match of matches) if (match > agreed && copiesOf(match, matches) >= majority(ids.length)) agreed = match;
  return agreed;
}

function copiesOf(index: number, matches: readonly number[]): number {
  let count = 0;
  for (const match of matches) if (match >= index) count++;
  return count;
}

export interface Change {
  readonly type: 'vote' | 'learn' | 'leave';
  readonly id: ProcessId;
}
export type Refused = 'already-joint' | 'not-joint' | 'no-voters' | 'several-voters';

/** A change of one voter at a time (section 4.1). Any two majorities before and after it have a server in common. */
export function changeOne(members: Members, changes: readonly Change[]): Members | Refused {
  if (isJoint(members)) return 'already-joint';
  const changed = changes.reduce(withChange, members);
  if (changed.voters.length === 0) return 'no-voters';
  const [before, after] = [members.voters, changed.voters];
  const difference = [...without(before, after), ...without(after, before)];
  return difference.length > 1 ? 'several-voters' : changed;
}

/** The first half of a joint change (section 4.3): both lists decide. */
export function enterJoint(members: Members, changes: readonly Change[]): Members | Refused {
  if (isJoint(members)) return 'already-joint';
  if (members.voters.length === 0) return 'no-voters';
  const changed = changes.reduce(withChange, { ...members, outgoing: members.voters });
  return changed.voters.length === 0 ? 'no-voters' : changed;
}

/** The second half: only the new list decides. */
export function leaveJoint(members: Members): Members | Refused {
  if (!isJoint(members)) return 'not-joint';
  return membersOf(members.voters, [...members.learners, ...members.demoted]);
}

export const isJoint = ({ outgoing }: Members): boolean => outgoing.length > 0;

function withChange(members: Members, { type, id }: Change): Members {
  const { voters, outgoing, learners, demoted } = members;
  const others = {
    ...{ outgoing, voters: without(voters, [id]), learners: without(learners, [id]), demoted: without(demoted, [id]) },
  };
  switch (type) {
    case 'vote':
      return voters.includes(id) ? members : { ...others, voters: sorted([...voters, id]) };
    case 'learn':
      // A server cannot be a learner while the outgoing list still counts it.
      return outgoing.includes(id)
        ? { ...others, demoted: sorted([...others.demoted, id]) }
        : { ...others, learners: sorted([...others.learners, id]) };
    case 'leave':
      return others;
  }
}

const without = (ids: Ids, gone: Ids): Ids => ids.filter((id) => !gone.includes(id));
const sorted = (ids: Ids): Ids => [...ids].sort((a, b) => a - b);
