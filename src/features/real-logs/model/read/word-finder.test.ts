import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { wordFinder } from './word-finder';

describe('the word finder', () => {
  it('agrees with a regular expression', async () => {
    const words = ['abbabaab', 'bbbaabbba', 'aab ab\u65e5aaaaa', 'abbabaabbbba'];
    const wordsIn = wordFinder(words);
    const pattern = new RegExp(words.toSorted((a, b) => b.length - a.length).join('|'), 'g');
    const texts = fc.array(fc.constantFrom('a', 'b', ' ', 'abba', 'baab', 'bbba', 'aab ab\u65e5'), { maxLength: 14 });
    const agrees = fc.property(texts, (parts) => {
      const text = parts.join('');
      expect(wordsIn(text)).toEqual([...text.matchAll(pattern)].map(({ 0: word, index }) => ({ word, index })));
    });
    await fc.assert(agrees, { seed: 1, numRuns: 2000 });
  });
});
