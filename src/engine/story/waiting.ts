import type { Claim, Waiting } from '../contract/story';
import type { StepIndex } from '../kernel/ids';
import { isSameSentence } from '../kernel/sentence';

/** `due`: somebody is stuck, and the page says so once the run rests. */
export type WaitStatus = 'none' | 'due' | 'told';

interface Headline {
  readonly step: StepIndex;
  readonly claim: Claim;
}

/** What to say at a step, if the headline does not tell the wait yet. A headline that begins in this step only changes its reason. */
export function tellWaiting(waiting: Waiting, { step, claim }: Headline, now: StepIndex): Claim | WaitStatus {
  if (claim.tone === 'broken' || waiting.keeps.includes(claim.kind)) return 'none';
  if (isSameSentence(claim.because, waiting.reason) || isSameSentence(claim.says, waiting.claim.says)) return 'told';
  const isNew = step === now;
  if (isNew && waiting.keeps.some((each) => each === claim.because?.surprise)) return 'due';
  const isExplained =
    waiting.explains.includes(claim.kind) && (claim.actor === null || waiting.who.includes(claim.actor));
  if (!(isNew && isExplained) && !waiting.isAtRest()) return 'due';
  return isNew ? { ...claim, because: waiting.reason } : waiting.claim;
}
