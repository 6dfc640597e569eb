import type { Fate, Receipt } from '../contract/receipt';
import type { Sentence } from '../kernel/sentence';
import { isOpen } from './interrupted';
import { fateText, tagOf } from './receipts';

export type Words = (sentence: Sentence) => string;

const ranks: readonly (Fate['type'] | 'open')[] = [
  'inconsistent',
  'lost',
  'blocked',
  'halfDone',
  'tookEffect',
  'dropped',
  'otherValue',
  'open',
];
const longestName = 19;
const mostNamed = 2;

const typeOf = ({ fate }: Receipt): (typeof ranks)[number] => fate?.type ?? 'open';

export const isAlarm = ({ fate }: Receipt): boolean => fate?.type === 'inconsistent' || fate?.type === 'lost';

/** A fate that the client's answer implies is no news, such as that of a confirmed write that stays. */
export const isNews = (receipt: Receipt): boolean => isOpen(receipt) || tagOf(receipt) !== null;

/** The worst fate comes first, and of equal ones the newest. */
export const byImportance = (receipts: readonly Receipt[]): readonly Receipt[] =>
  receipts.toReversed().sort((a, b) => ranks.indexOf(typeOf(a)) - ranks.indexOf(typeOf(b)));

/** What the client has heard of a request, and what is true of it. */
export const fateSentence = (receipt: Receipt, words: Words): Sentence => ({
  id: `story.end.${typeOf(receipt)}`,
  values: { ...receipt.fate, heard: receipt.heard, request: nameOf(receipt, words) },
});

/** A few requests by name, and more by their number for each fate. */
export function fatesSentence(id: 'also' | 'requests', receipts: readonly Receipt[], words: Words): Sentence {
  const fateOf = ({ fate }: Receipt): string =>
    words(fate ? fateText(fate) : { id: 'story.end.undecided', values: {} });
  const groups =
    receipts.length > mostNamed
      ? [...new Set(receipts.map(fateOf))].map((fate) => receipts.filter((each) => fateOf(each) === fate))
      : receipts.map((each) => [each]);
  const parts = groups.flatMap(([first, ...more]) => {
    if (first === undefined) return [];
    const values = { request: nameOf(first, words), count: more.length + 1, fate: fateOf(first) };
    return words({ id: 'story.end.other', values });
  });
  return { id: `story.end.${id}`, values: { parts } };
}

function nameOf({ name }: Receipt, words: Words): string {
  const text = words(name);
  return text.length > longestName ? `${text.slice(0, longestName - 1)}…` : text;
}
