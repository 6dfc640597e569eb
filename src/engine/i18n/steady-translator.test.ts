import { expect, it } from 'vitest';
import { steadyTranslator } from './steady-translator';
import { provideTexts } from './translator';

it('changes only when a text arrives that it has missed', () => {
  const first = steadyTranslator('en');
  first('steady.late');
  provideTexts('en', { steady: { other: 'Other' } });
  expect(steadyTranslator('en')).toBe(first);
  provideTexts('en', { steady: { late: 'Late' } });
  expect(steadyTranslator('en')).not.toBe(first);
});
