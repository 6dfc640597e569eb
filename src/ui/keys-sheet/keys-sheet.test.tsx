import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createTranslator } from '../../engine/i18n/translator';
import { KeysLists } from './keys-sheet';

it('the help shows the keys for speakers last, but first while presenting', () => {
  const t = createTranslator('en');
  const shown = (isPresenting: boolean) => {
    const markup = renderToStaticMarkup(<KeysLists isPresenting={isPresenting} />);
    return ['presenter.key.next', 'keys.togglePlay', 'keys.branches'].map((id) => markup.indexOf(`<dd>${t(id)}<`));
  };
  const [speaker = 0, page = 0, branches] = shown(false);
  expect(speaker).toBeGreaterThan(page);
  expect(branches).toBeGreaterThan(0);
  const [first = 0, second = 0, hidden] = shown(true);
  expect(second).toBeGreaterThan(first);
  // While presenting, `b` turns the screen black.
  expect(hidden).toBe(-1);
});
