import type { Claim, StorySentence } from '../../../engine/contract/story';
import { general } from '../story';

// A wait can be a claim, or replace the reason of any claim. Tables of key sentences recognize it by its values.

/** The replaced leader that a claim names, because it still thinks that it leads. */
export const oldLeaderIn = ({ says, because }: Claim): string | null =>
  [says.values.old, because?.values.old].find((old) => typeof old === 'string') ?? null;

/** Whether the reason says who waits for whom, and nothing names a replaced leader. */
export const isPlainWait = (claim: Claim): boolean =>
  claim.because?.values.wants !== undefined && oldLeaderIn(claim) === null;

/** One line for a claim that `name` leads, if its reason is the leader that it has replaced. */
export function bothLeaders(claim: Claim): StorySentence | null {
  const { name = null } = claim.says.values;
  const old = oldLeaderIn(claim);
  const leader = claim.because?.values.leader ?? name;
  return old === null || leader !== name ? null : general('story.replaced', { leader, old });
}

export const haveSameOldLeader = (own: Claim, later: Claim): boolean =>
  oldLeaderIn(own) !== null && oldLeaderIn(own) === oldLeaderIn(later);
