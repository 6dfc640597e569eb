import type { ElectionPart } from '../contract/key-sentences';
import type { Claim } from '../contract/story';
import type { Sentence } from '../kernel/sentence';
import type { KeyScene } from './key-scenes';

/** Tells the fault of a crash point in one line, which says how far the request has got. */
export const withHeadline = (key: KeyScene, says: Sentence): KeyScene =>
  key.claim.tone === 'broken'
    ? key
    : { ...key, claim: { ...key.claim, says: { ...says, isGeneral: true }, because: null }, writtenBy: 'pointStory' };

const electionBegins: Sentence = { id: 'story.point.election', values: {} };

const asElection = (key: KeyScene): KeyScene => ({
  ...key,
  claim: { ...key.claim, says: electionBegins, because: null, next: null, cause: undefined },
  writtenBy: 'pointStory',
});

/** A story about clients can lack claims for an election. The line of the fault must not stay, because the new leader copies the write. */
export function withElectionAt(keys: readonly KeyScene[], start: Pick<KeyScene, 'step' | 'at'>): readonly KeyScene[] {
  const [fault, next] = keys;
  const isUntold = fault !== undefined && next !== undefined && next.step > start.step;
  return isUntold ? keys.toSpliced(1, 0, asElection({ ...fault, ...start, covered: [] })) : keys;
}

/** Tells the routine of an election in one sentence. The last comparison of two logs keeps its own, because it explains the outcome. */
export function withShortElection(
  keys: readonly KeyScene[],
  partOf: (claim: Claim) => ElectionPart | null,
): readonly KeyScene[] {
  const election = keys.filter(({ whole: { claim } }) => claim.tone === 'plain' && partOf(claim) !== null);
  const winner = election.findLast(({ claim }) => claim.contest !== null)?.claim.contest?.winner;
  const decisive = election.findLast(
    ({ claim }) => partOf(claim) === 'comparesLogs' && claim.because === null && claim.contest?.winner === winner,
  );
  const short: KeyScene[] = [];
  for (const key of keys) {
    const before = short.at(-1);
    if (key === election[0]) short.push(asElection(key));
    else if (before === undefined || key === decisive || !election.includes(key)) short.push(key);
    else short[short.length - 1] = { ...before, covered: [...before.covered, key.whole, ...key.covered] };
  }
  return short;
}
