import { matchesOf } from './match';
import { readQuery } from './read-query';
import { indexOf } from './search-index';
import english from './synonyms/en.json' with { type: 'json' };
import chinese from './synonyms/zh-CN.json' with { type: 'json' };
import { stemmed } from './words';

/** A sentence about a run that has one phrase of a group also answers those who type another one. */
const groups = [...english.aboutRun, ...chinese.aboutRun].map((phrases) => ({ phrases, forms: phrases.map(stemmed) }));

/**
 * Searches short sentences about the current run. It returns the positions of those that have more than half of the words, best
 * first. Their length says nothing, so of equal ones the first wins.
 */
export function searchSentences(sentences: readonly string[]): (query: string) => readonly number[] {
  const index = indexOf(
    sentences.map((title) => {
      const stems = stemmed(title);
      const alike = groups.flatMap(({ phrases, forms }) => (forms.some((form) => stems.includes(form)) ? phrases : []));
      return { kind: 'question', id: title, title, answer: '', texts: { title: [title], context: alike } };
    }),
  );
  return (typed) => {
    const matches = matchesOf(index, readQuery(index, typed))
      .filter(({ shares }) => shares.filter((share) => share > 0.5).length > shares.length / 2)
      .toSorted((a, b) => b.share - a.share);
    return matches
      .filter(({ share }) => share >= (matches[0]?.share ?? 0) * leastOfBest)
      .map(({ position }) => position);
  };
}

const leastOfBest = 0.8;
