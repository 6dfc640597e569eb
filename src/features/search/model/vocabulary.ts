import english from './synonyms/en.json' with { type: 'json' };
import same from './synonyms/same.json' with { type: 'json' };
import chinese from './synonyms/zh-CN.json' with { type: 'json' };
import { stemmed, type Token, tokensIn } from './words';

/** Words that belong together. */
export interface Phrase {
  readonly stems: readonly string[];
  /** A term for its meaning, which its synonyms share. Null if it has none in a text. */
  readonly meaning: string | null;
  /** What it can mean in a query: a `node` is a server or a znode. Empty if it means nothing, as 为什么. */
  readonly meanings: readonly string[];
}

/** The words after the `|` of a group mean the same only in a query. In the texts they usually mean something else. */
const groups = same.map((group) => group.split(' | ').map((words) => words.split(', ')));
const stemsIn = (text: string): readonly string[] => tokensIn(text).map(({ stem }) => stem);

const byStems = new Map(chinese.ignored.split(' ').map((text): [string, Phrase] => [stemmed(text), phraseOf(text)]));
for (const [i, [inTexts = [], inQueries = []]] of groups.entries())
  for (const text of [...inTexts, ...inQueries]) {
    const { stems, meaning, meanings } = byStems.get(stemmed(text)) ?? phraseOf(text);
    byStems.set(stemmed(text), {
      stems,
      meaning: meaning ?? (inTexts.includes(text) ? `=${i}` : null),
      meanings: [...new Set([...meanings, `=${i}`])],
    });
  }

function phraseOf(text: string): Phrase {
  return { stems: stemsIn(text), meaning: null, meanings: [] };
}

/** The phrase that ends here, and the longer ones by their next stem. */
interface Branch {
  phrase?: Phrase;
  readonly next: Map<string, Branch>;
}

const phrases: Branch = { next: new Map() };
for (const phrase of byStems.values()) {
  let branch = phrases;
  for (const stem of phrase.stems) {
    const next = branch.next.get(stem) ?? { next: new Map() };
    branch.next.set(stem, next);
    branch = next;
  }
  branch.phrase = phrase;
}

/** The longest phrase that begins at this token. */
export function phraseAt(tokens: readonly Token[], start: number): Phrase | undefined {
  let longest: Phrase | undefined;
  for (let at = start, branch: Branch | undefined = phrases; branch !== undefined; at++) {
    branch = branch.next.get(tokens[at]?.stem ?? '');
    longest = branch?.phrase ?? longest;
  }
  return longest;
}

/** The English words of all synonyms. They are no typos, even if no text has them. */
export const synonymWords: ReadonlyMap<string, string> = new Map(
  tokensIn(same.join(' ')).flatMap(({ word, stem, isHan }) => (isHan ? [] : [[word, stem]])),
);

const forms = groups.map(([inTexts = []]) => inTexts.map(stemmed));

/** A name and its other forms, such as `zk`, as `stemmed` writes them. */
export function formsOf(name: string): readonly string[] {
  const form = stemmed(name);
  return forms.find((group) => group.includes(form)) ?? [form];
}

const ignored = new Set(english.ignored.split(' '));

/** Whether an English word says nothing about what is meant. */
export const isIgnored = (word: string): boolean => ignored.has(word);

const general = new Set(`${english.general} ${chinese.general}`.split(' ').map(stemmed));

/** Whether a word is used on every subject, as `typical` and 方式 are. An answer need not have it. */
export const isGeneral = (stems: string): boolean => general.has(stems);

/** What the index has for a word or a name, and for its synonyms. */
export const termOf = (name: string): string => byStems.get(stemmed(name))?.meaning ?? stemmed(name).trim();

/** The meaning of `difference` and 区别. */
export const comparing = termOf('compare');

/** The meaning that all units of size share. */
export const sizeUnit = termOf('byte');

/** The meanings that say which kind of answer is wanted. A text can compare or criticize without these words. */
export const aspects: readonly string[] = ['compare', 'advantage', 'drawback'].map(termOf);

/**
 * What the index has for this token: the stem of an English word, or a pair of characters, because Chinese has no spaces.
 * Null if there is nothing.
 */
export function termAt(tokens: readonly Token[], at: number): string | null {
  const [token, next] = [tokens[at], tokens[at + 1]];
  if (token === undefined) return null;
  if (!token.isHan) return isIgnored(token.word) ? null : token.stem;
  const isPair = next?.isJoined && !chinese.particles.includes(token.word) && !chinese.particles.includes(next.word);
  return isPair ? token.word + next.word : null;
}

/** Two English words that follow each other, as one term. */
export function wordPairAt(tokens: readonly Token[], at: number): string | null {
  const [token, next] = [tokens[at], tokens[at + 1]];
  if (token === undefined || next === undefined || token.isHan || next.isHan) return null;
  return isIgnored(token.word) || isIgnored(next.word) ? null : `${token.stem} ${next.stem}`;
}

/** Whether a Chinese character is also a word alone, such as 锁. */
export const isWordAlone = ({ word, isHan }: Token): boolean => isHan && chinese.alone.includes(word);

/** Whether a Chinese character alone says nothing, such as 在. */
export const isSmallWord = ({ word }: Token): boolean =>
  chinese.particles.includes(word) || chinese.small.includes(word);

const suffixes = new Set([...chinese.suffixes].map(stemmed));

/** Whether a Chinese character only makes another part of speech of the word before it, as 性 does. */
export const isSuffix = (stems: string): boolean => suffixes.has(stems);

/** People ask about these, and an answer must mention them. */
export const subjects: readonly string[] = `${english.subjects}, ${chinese.subjects}`.split(', ').map(stemmed);
