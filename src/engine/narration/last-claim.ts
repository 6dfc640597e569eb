import type { ProtocolEntry } from '../contract/entry';
import type { Receipt } from '../contract/receipt';
import type { Claim, Past, Waiting } from '../contract/story';
import { isByHand } from '../kernel/by-hand';
import type { RequestId } from '../kernel/ids';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { last } from '../kernel/vector';
import { nameIn, processOf } from '../kernel/world';
import {
  byImportance,
  fateSentence,
  fatesSentence,
  isAlarm,
  isNews,
  type Words,
  withNamesakes,
} from '../story/fate-sentences';
import { interruptedRequests, isFaultOrRepair, isOpen } from '../story/interrupted';
import { standingOf } from '../story/standing';
import type { Telling } from '../story/telling';
import { electionEnd } from './election-end';

type AnyPast = Past<ProtocolTypes>;

export interface StoryEnd {
  readonly past: AnyPast;
  readonly entry: ProtocolEntry;
  /** The last claim of the protocol's story. */
  readonly told: Claim;
  readonly telling: Pick<Telling, 'writable'>;
  /** The request of a crash point that the user has chosen. */
  readonly chosen: RequestId | null;
}

/** A Chinese character counts twice. */
const longestReason = 85;

const say = (id: string, values: Facts = {}): Sentence => ({ id: `story.end.${id}`, values });

/**
 * The claim on which a story rests. Its headline says how the cluster stands, and the line below has the news of interrupted
 * requests, or else why the leader has won. A fate is the headline only if it is an alarm, or if the user has asked for it. Returns `told` if that says it all.
 */
export function lastClaim(end: StoryEnd, words: Words): Claim {
  const { past, entry, told, chosen } = end;
  if (told.tone === 'broken' || isByHand(past.head.world)) return told;
  const receipts = byImportance(withNamesakes(interruptedRequests(past, entry), end, words));
  // The cause of a timeout needs both lines.
  if (told.namesCause && !receipts.some(isAlarm)) return told;
  const news = receipts.filter(isNews);
  const wait = entry.story.waiting?.(past) ?? null;
  const first = receipts.find(isAlarm) ?? receipts.find(({ id }) => id === chosen);
  if (first !== undefined && !(isOpen(first) && tellsWait(told))) {
    const others = news.filter((each) => each !== first);
    const reason = (isAlarm(first) ? null : wait?.reason) ?? whyOf(end, first);
    const because = others.length > 0 ? fatesSentence('also', others, words) : reason;
    const tone = isAlarm(first) ? 'broken' : 'plain';
    return { ...reworded(told, 'fate', fateSentence(first, words), because), tone };
  }
  const [only, second] = news;
  const fates = only === undefined ? null : second ? fatesSentence('requests', news, words) : fateSentence(only, words);
  const election = electionEnd(past, entry, told, end.telling);
  if (election !== null) {
    const shown = fitting([fates, election.because, election.outage], words);
    const [reason, more] = shown;
    const namesOutage = shown.some((each) => each === election.outage);
    if (reason)
      return { ...reworded(told, 'standing', election.says, more ? both(reason, more) : reason), namesOutage };
  }
  const claim = standingClaim(end, wait, receipts, words);
  const isExplained = tellsWait(claim) || wait?.explains.includes(claim.kind);
  return fates === null || (isExplained && news.every(isHeldUp)) ? claim : { ...claim, because: fates };
}

/** The first of these sentences, and the second if the line has room for it. */
function fitting(sentences: readonly (Sentence | null)[], words: Words): readonly Sentence[] {
  const all = sentences.filter((each) => each !== null);
  const [first, second] = all;
  return all.slice(0, first && second && widthOf(words(both(first, second))) <= longestReason ? 2 : 1);
}

const both = (first: Sentence, second: Sentence): Sentence => ({ ...say('both'), parts: { first, second } });

const tellsWait = ({ kind, goal }: Claim): boolean => kind === 'waiting' || goal === 'blocked';

/** A headline about a wait implies these fates, and its own reason says more. */
const isHeldUp = (receipt: Receipt): boolean =>
  isOpen(receipt) && (receipt.fate !== null || receipt.heard === 'waiting');

const reworded = (claim: Claim, kind: string, says: Sentence, because: Sentence | null): Claim => ({
  ...claim,
  kind,
  says,
  because,
  contest: null,
  cause: undefined,
});

/** Moves a detail from the headline to the line below. The answer to a request that met no fault stays. */
function standingClaim(
  { past, entry: { story }, told }: StoryEnd,
  wait: Waiting | null,
  interrupted: readonly Receipt[],
  words: Words,
): Claim {
  const { kind, says, because } = told;
  const act = last(past.interventions)?.act;
  const hasWaitBelow = wait !== null && because?.id === wait.reason.id;
  const isDetail = kind.startsWith('act.') || kind === 'restored' || story.asides?.includes(kind) === true;
  const hasMetFault =
    wait !== null || interrupted.length > 0 || (act !== undefined && isFaultOrRepair(act, past.setup.timing));
  // News takes the line below, so a wait that is told only there must move up.
  const isMoved = interrupted.some(isNews)
    ? isDetail || (hasWaitBelow && !wait.explains.includes(kind))
    : isDetail && hasMetFault;
  const standing = isMoved ? standingOf(past, story) : null;
  if (standing === null) return told;
  const reason = wait ? wait.claim.because : because;
  const longer = reason && both(says, reason);
  // A request has no full stop.
  const fits = longer !== null && kind !== 'act.request' && widthOf(words(longer)) <= longestReason;
  const shorter = wait && act?.type !== 'request' ? reason : says;
  return reworded(told, wait ? wait.claim.kind : 'standing', standing, fits ? longer : shorter);
}

const widthOf = (text: string): number => text.replace(/[\u3000-\uffff]/g, '..').length;

function whyOf({ past, entry: { story } }: StoryEnd, receipt: Receipt): Sentence | null {
  const { target, fate, heard } = receipt;
  if (!isOpen(receipt)) return fate && say(`why.${fate.type}`, { heard });
  const status = processOf(past.head.world, target)?.status;
  const stopped = status === 'up' ? null : say('why.stopped', { name: nameIn(past, target) });
  return status === 'paused' ? stopped : (story.receipts?.whyOpen ?? stopped);
}
