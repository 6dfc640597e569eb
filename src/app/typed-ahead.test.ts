import { expect, it } from 'vitest';
import { ownKeyboard } from '../ui/keys/key-scopes';
import { collectText, takeText } from './typed-ahead';

it('keeps what the user types between opening the search and its first picture', () => {
  const page = new EventTarget();
  let isOpen = false;
  ownKeyboard(page as Window);
  collectText(() => isOpen);
  const type = (text: string): void => {
    for (const key of text) page.dispatchEvent(Object.assign(new Event('keydown'), { key }));
  };
  type('x/');
  isOpen = true;
  type('crash S');
  expect(takeText()).toBe('crash S');
  type('3');
  expect(takeText()).toBeNull();
});
