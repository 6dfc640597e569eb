import { hasBrokenAssumption } from '../../contract/broken-assumptions';
import { hasKind } from '../../contract/claim-kinds';
import type { Claim, Waiting } from '../../contract/story';
import { isByHand } from '../../kernel/by-hand';
import type { Sentence } from '../../kernel/sentence';
import { last, toArray } from '../../kernel/vector';
import { mostRounds } from '../../story/failed-rounds';
import { type Ending, endsOnDetail, fitting, type Headline, joined, reworded, say } from './ending';
import { resultOfRequest } from './result';

/** Who cannot go on. While a leader commits, those that it cannot reach belong to the result. */
export function stuckProcess(ending: Ending): Headline | null {
  const { past, entry, lastClaim, wait } = ending;
  if (isByHand(past.head.world)) return null;
  if (lastClaim.namesCause) return { claim: lastClaim };
  const futile = deposedLeaders(ending) ?? futileElection(ending);
  if (futile !== null || wait === null) return futile;
  if (entry.story.receipts?.availability?.(past.head.world) === 'writable') return null;
  if (wait.keeps.includes(lastClaim.kind) && !endsOnDetail(ending)) return { claim: lastClaim };
  const result = resultOfRequest(ending);
  if (result !== null) return { ...result, waits: wait.reason };
  const isAnswer = last(past.interventions)?.act.type === 'request' && !endsOnDetail(ending);
  if (isAnswer || (tellsWait(lastClaim, wait) && !endsOnDetail(ending))) return { claim: lastClaim };
  return { claim: reworded(ending, 'waiting', wait.claim.says, wait.claim.because) };
}

/** Whether a claim says who is stuck. */
export const tellsWait = (claim: Claim, wait: Waiting | null): boolean =>
  hasKind(claim, 'waiting') ||
  claim.goal === 'blocked' ||
  (wait !== null && [...wait.explains, ...wait.keeps].includes(claim.kind));

const noLastingLeader: Sentence = { id: 'timeouts.soFar.leader', values: {} };

/**
 * If messages pass only one way, or servers count different voters, nobody waits for anybody. The last step of an election would
 * look like progress.
 */
function futileElection(ending: Ending): Headline | null {
  const { past, entry, lastClaim, wait, words } = ending;
  if (wait !== null || !entry.story.electionPart?.(lastClaim)) return null;
  const availability = entry.story.receipts?.availability?.(past.head.world);
  const isUnled = availability === 'recovering' && hasBrokenAssumption(past);
  if (availability !== 'stuck' && !isUnled) return null;
  const because = joined(fitting([lastClaim.says, lastClaim.because], words));
  return { claim: reworded(ending, 'standing', isUnled ? noLastingLeader : say('noQuorum'), because) };
}

/** Elections that succeed can go on forever too, if each winner is deposed. The newest one would look like a healthy cluster. */
function deposedLeaders(ending: Ending): Headline | null {
  const { past, entry } = ending;
  const { elections } = entry.story;
  const since = last(past.interventions)?.step ?? -1;
  const wins = toArray(past.milestones).filter(
    ({ milestone, step }) => milestone === elections?.milestone && step > since,
  );
  if (wins.length < mostRounds || entry.dialect.isSettled(past)) return null;
  return { claim: reworded(ending, 'timeout', noLastingLeader, null) };
}
