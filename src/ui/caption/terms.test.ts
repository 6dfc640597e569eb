import { expect, it } from 'vitest';
import type { Term } from '../../engine/contract/story';
import { wordTerm } from '../../engine/contract/word-term';
import { createTranslator, provideTexts, withoutValues } from '../../engine/i18n/translator';
import { instant, stepIndex } from '../../engine/kernel/ids';
import type { Scene } from '../../engine/story/telling';
import { claim } from '../../protocols/shared/story';
import { findTerms, termsAt } from './terms';

const term = (id: string): Term => ({ id, values: {} });
const terms = [
  wordTerm(term('zookeeper.story.term.zxid')),
  wordTerm(term('raft.story.term.term')),
  term('zookeeper.story.term.disk'),
];

it.each([
  ['en', 'Terms determine a zxid, and no other zxid.', ['0 Terms', '18 zxid']],
  ['en', 'It determines “zxid” in /a/term.', []],
  ['zh-CN', '任期相同，再比 zxid。', ['0 任期', '8 zxid']],
] as const)('finds the first use of each term in %s: %s', (language, text, expected) => {
  expect(findTerms(text, terms, createTranslator(language)).map(({ start, word }) => `${start} ${word}`)).toEqual(
    expected,
  );
});

it('takes no value for a term, even if the value also chooses the words', () => {
  provideTexts('en', { sample: { plain: '{value} has a zxid', nested: '{value} has $t({value})', zxid: 'a zxid' } });
  for (const id of ['sample.plain', 'sample.nested']) {
    const prose = withoutValues('en', { id, values: { value: 'zxid' } });
    expect(findTerms(prose, terms, createTranslator('en'))).toMatchObject([{ start: 11 }]);
  }
});

it('keeps the terms of earlier scenes, unless they were true only then', () => {
  const scene = (step: number, ...own: Term[]): Scene => ({
    step: stepIndex(step),
    at: instant(step),
    claim: claim('step', term('says'), 1, { terms: own }),
  });
  const scenes = [scene(0, term('a'), { ...term('now'), isMomentary: true }), scene(1, term('b'))];
  const known = scenes.map((each) =>
    termsAt(scenes, each, [term('always')])
      .map(({ id }) => id)
      .join(),
  );
  expect(known).toEqual(['always,a,now', 'always,b,a']);
});
