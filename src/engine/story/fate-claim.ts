import type { ProtocolEntry } from '../contract/entry';
import type { Receipt } from '../contract/receipt';
import type { Claim, Past } from '../contract/story';
import type { Facts, ProtocolTypes } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import { nameIn, processOf } from '../kernel/world';
import { interruptedRequests, isOpen } from './interrupted';
import { fateText } from './receipts';

type Words = (sentence: Sentence) => string;

/** The headline goes to the first of these. */
const ranks = ['inconsistent', 'lost', 'blocked', 'halfDone', 'tookEffect', 'dropped', 'otherValue', 'open'] as const;
const longestName = 18;
const mostNamed = 2;

const say = (id: string, values: Facts = {}): Sentence => ({ id: `story.end.${id}`, values });
const typeOf = ({ fate }: Receipt): (typeof ranks)[number] => fate?.type ?? 'open';

/** A confirmed write that has taken effect is the smallest news. */
const rankOf = (receipt: Receipt): number =>
  receipt.heard === 'ok' && typeOf(receipt) === 'tookEffect' ? ranks.length : ranks.indexOf(typeOf(receipt));

/** What follows the last claim of a story: the fate of each interrupted request. Null if there is none, or if that claim tells it. */
export function fateClaim(past: Past<ProtocolTypes>, entry: ProtocolEntry, last: Claim, words: Words): Claim | null {
  const [first, ...others] = interruptedRequests(past, entry)
    .toReversed()
    .sort((a, b) => rankOf(a) - rankOf(b));
  if (first === undefined) return null;
  const fate = typeOf(first);
  const isAlarm = fate === 'inconsistent' || fate === 'lost';
  const wait = entry.story.waiting?.(past);
  const tellsWait = last.kind === 'waiting' || last.goal === 'blocked';
  if (last.tone === 'broken') return null;
  if (tellsWait && isOpen(first) && others.length === 0) return null;
  const values = { ...first.fate, fate, heard: first.heard, request: nameOf(first, words) };
  const own = isOpen(first) ? whyOpen(past, entry, first) : say(`why.${fate}`, values);
  return {
    ...last,
    kind: 'fate',
    says: say(fate, values),
    because: others.length > 0 ? alsoSentence(others, words) : isAlarm ? own : (wait?.reason ?? own),
    tone: isAlarm ? 'broken' : 'plain',
    contest: null,
    cause: undefined,
  };
}

function nameOf({ name }: Receipt, words: Words): string {
  const text = words(name);
  return text.length > longestName ? `${text.slice(0, longestName - 1)}…` : text;
}

function whyOpen(past: Past<ProtocolTypes>, { story }: ProtocolEntry, { target }: Receipt): Sentence | null {
  const status = processOf(past.head.world, target)?.status;
  const stopped = status === 'up' ? null : say('why.stopped', { name: nameIn(past, target) });
  return status === 'paused' ? stopped : (story.receipts?.whyOpen ?? stopped);
}

/** A few requests by name, and more by their number for each fate. */
function alsoSentence(others: readonly Receipt[], words: Words): Sentence {
  const groups =
    others.length > mostNamed
      ? ranks.map((type) => others.filter((each) => typeOf(each) === type))
      : others.map((each) => [each]);
  const parts = groups.flatMap(([first, ...more]) => {
    if (first === undefined) return [];
    const fate = words(first.fate === null ? say('undecided') : fateText(first.fate));
    return words(say('other', { request: nameOf(first, words), count: more.length + 1, fate }));
  });
  return say('also', { parts });
}
