import * as fc from 'fast-check';
import MiniSearch from 'minisearch';
import { expect, it } from 'vitest';
import { fields } from '../../src/features/search/model/findable';
import { fitsOf, indexOf } from '../../src/features/search/model/search-index';

const boost = { title: 2.2, terms: 1.5, answer: 1, body: 0.5, context: 0.7 };

/** They have no endings and no synonyms. */
const words = ['q1', 'q2', 'q3', 'q4', 'q5'];
const text = (maxLength: number) => fc.array(fc.constantFrom(...words), { minLength: 1, maxLength });
/** In a longer title, each pair of words would be a term too. */
const someTexts = fc.record({ title: text(1), terms: text(1), answer: text(9), body: text(9), context: text(3) });
const indexOfTexts = (all) => indexOf(all.map((texts) => ({ kind: 'run', id: '', title: '', answer: '', texts })));

it('scores each word as minisearch does', async () => {
  const isSame = fc.property(fc.array(someTexts, { minLength: 1 }), (all) => {
    const index = indexOfTexts(all);
    const twin = new MiniSearch({ fields: [...fields], searchOptions: { boost } });
    twin.addAll(all.map((texts, id) => ({ ...texts, id })));
    for (const word of words)
      expect(fitsOf(index, word)).toEqual(
        new Map(twin.search(word).map(({ id, score, match }) => [id, { score, fields: match[word] }])),
      );
  });
  await fc.assert(isSame, { seed: 1, numRuns: 50 });
});

it('counts a missing field as one of the mean length so far, and not as empty as minisearch does', () => {
  const { meanLengths } = indexOfTexts([{ body: ['q1'] }, {}, { body: ['q1', 'q2', 'q3', 'q4'] }]);
  expect(meanLengths.body).toBe(2);
});
