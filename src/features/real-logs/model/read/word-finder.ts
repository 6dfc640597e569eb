import { groupBy } from '../../../../engine/kernel/group-by';

const gram = 3;

const hashAt = (text: string, at: number): number =>
  ((text.charCodeAt(at) << 10) ^ (text.charCodeAt(at + 1) << 5) ^ text.charCodeAt(at + 2)) & 0xffff;

export interface Found {
  readonly word: string;
  readonly index: number;
}

/**
 * Finds words of at least three characters in a text, from left to right. Of two that overlap, the earlier and then the longer one
 * counts. A regular expression would try every word at every position. This is the search of Wu and Manber: a window as long as the
 * shortest word moves over the text, and its last characters say how far it can move without passing the beginning of a word.
 */
export function wordFinder(words: readonly string[]): (text: string) => readonly Found[] {
  const width = Math.min(...words.map(({ length }) => length));
  const tail = width - gram;
  const moves = new Uint16Array(0x10000).fill(tail + 1);
  for (let offset = 0; offset <= tail; offset++) for (const word of words) moves[hashAt(word, offset)] = tail - offset;
  const longestFirst = words.toSorted((a, b) => b.length - a.length);
  const byBeginning = groupBy(longestFirst, (word) => hashAt(word, 0));
  const wordAt = (text: string, index: number): string | undefined =>
    byBeginning.get(hashAt(text, index))?.find((word) => text.startsWith(word, index));
  return (text) => {
    const found: Found[] = [];
    for (let index = 0; index + width <= text.length;) {
      const move = moves[hashAt(text, index + tail)] ?? 0;
      const word = move === 0 ? wordAt(text, index) : undefined;
      if (word !== undefined) found.push({ word, index });
      index += word?.length ?? Math.max(1, move);
    }
    return found;
  };
}
