import { hasBrokenAssumption } from '../../contract/broken-assumptions';
import { hasKind, type SharedClaimKind } from '../../contract/claim-kinds';
import type { Receipt } from '../../contract/receipt';
import type { Claim } from '../../contract/story';
import { isByHand } from '../../kernel/by-hand';
import type { RequestId } from '../../kernel/ids';
import type { Sentence } from '../../kernel/sentence';
import { last } from '../../kernel/vector';
import { nameIn, processOf } from '../../kernel/world';
import { fateSentence, fatesSentence, isNews } from '../../story/fate-sentences';
import { isOpen, isRepair } from '../../story/interrupted';
import { type Ending, fitting, type Headline, joined, say } from './ending';
import { tellsWait } from './stuck';

/** Below a headline stand the fates of the requests that have met a fault, and then its reason if the line has room. */
export function withLineBelow(headline: Headline, ending: Ending): Claim {
  const { claim, waits, includes } = headline;
  if (needsBothLines(claim, ending)) return claim;
  const { words, lastClaim } = ending;
  const reasons = reasonsOf(headline);
  const receipts = receiptsBelow(claim, ending);
  const [first, second] = receipts;
  const ended = (line: readonly Sentence[]): Claim => withLine(claim, headline, line);
  if (first === undefined) return ended(fitting([waits, ...reasons], words));
  const isIncluded = second === undefined && first.id === includes?.request && !isOpen(first);
  const fates = isIncluded
    ? say('heard', { heard: first.heard })
    : second
      ? fatesSentence('requests', receipts, words)
      : fateSentence(first, words);
  if (isIncluded && !isNews(first)) return ended(fitting([waits, ...reasons, fates], words));
  const line = fitting([fates, waits, ...reasons], words);
  // The "it" of the protocol's own reason points to the headline, so nothing may stand between the two.
  return ended(isIncluded || claim === lastClaim ? [...line.slice(1), fates] : line);
}

/** The same conclusion with the fate of a request as its headline. Null if its headline is an alarm, or says why that request waits. */
export function withFateOnTop(headline: Headline, ending: Ending, request: RequestId | null): Claim | null {
  const { claim, waits, includes } = headline;
  const { words, receipts, wait } = ending;
  const chosen = receipts.find(({ id }) => id === request);
  if (chosen === undefined || needsBothLines(claim, ending) || claim.survived !== undefined) return null;
  if (isOpen(chosen) && tellsWait(claim, wait)) return null;
  // The client knew that fate before the repair, so the user now asks what the repair has led to.
  const done = last(ending.past.interventions);
  if (done && isRepair(done.act) && !isNews(chosen) && Number(chosen.heardAt) < done.step) return null;
  const others = receipts.filter((each) => each !== chosen && isNews(each));
  const also = others.length > 0 ? fatesSentence('also', others, words) : null;
  const result = includes?.request === request ? includes.rest : claim.says;
  const meaning = meaningOf(chosen, ending);
  // Below how the cluster stands, the line only repeats a detail.
  const [reason] = hasKind(claim, 'standing') ? [] : reasonsOf(headline);
  const details = reason === claim.because ? (headline.details ?? []) : [];
  const line = isOpen(chosen) ? [also, meaning, result] : [also, waits, result, reason ?? meaning, ...details];
  return withLine(
    { ...claim, kind: 'fate' satisfies SharedClaimKind, says: fateSentence(chosen, words) },
    headline,
    fitting(line, words),
  );
}

/** An alarm and a timeout need the line for their cause. A run by hand has not ended. */
const needsBothLines = ({ tone, namesCause }: Claim, { past }: Ending): boolean =>
  tone === 'broken' || namesCause === true || isByHand(past.head.world);

function withLine(claim: Claim, { outage }: Headline, line: readonly Sentence[]): Claim {
  const because = joined(line);
  return outage ? { ...claim, because, namesOutage: line.includes(outage) } : { ...claim, because };
}

const reasonsOf = ({ claim, details = [], aside, outage }: Headline): readonly Sentence[] =>
  [claim.because, ...details, aside, outage].filter((each) => each != null);

/**
 * A headline about a wait implies that requests wait. Of the requests that have ended as their clients think, one is enough, and
 * the story's own last sentence needs none.
 */
function receiptsBelow(claim: Claim, { receipts, wait, lastClaim }: Ending): readonly Receipt[] {
  const isImplied = (receipt: Receipt): boolean =>
    tellsWait(claim, wait) && isOpen(receipt) && (receipt.fate !== null || receipt.heard === 'waiting');
  if (receipts.some(isNews)) return receipts.filter((each) => isNews(each) && !isImplied(each));
  return claim === lastClaim ? [] : receipts.slice(0, 1);
}

/** What a fate means for the client, or what an open request waits for. */
function meaningOf(receipt: Receipt, { past, entry }: Ending): Sentence | null {
  const { target, fate, heard } = receipt;
  if (hasBrokenAssumption(past)) return null;
  if (!isOpen(receipt)) return fate && say(`why.${fate.type}`, { heard });
  const status = processOf(past.head.world, target)?.status;
  const stopped = status === 'up' ? null : say('why.stopped', { name: nameIn(past, target) });
  return status === 'paused' ? stopped : (entry.story.receipts?.whyOpen ?? stopped);
}
