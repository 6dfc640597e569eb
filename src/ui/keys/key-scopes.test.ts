import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { setCharacterKeys } from './character-keys';
import { bindKeys, confineKeys, ownKeyboard } from './key-scopes';

const window = new EventTarget();
ownKeyboard(window as Window);
let got = [];
beforeEach(() => {
  got = [];
});

const bind = (scope, key) => {
  const unbind = bindKeys(scope, { [key]: () => got.push(scope) });
  onTestFinished(unbind);
  return unbind;
};

/** Returns whether the browser still gets the key. */
function send(key, { type = 'keydown', isUsed = false, ...modifiers } = {}) {
  const event = Object.assign(new Event(type, { cancelable: true }), { key, ...modifiers });
  if (isUsed) event.preventDefault();
  return window.dispatchEvent(event);
}

describe('a key', () => {
  it('goes to the innermost scope that has it, in any order of binding', () => {
    const mixed = ['screen', 'gesture', 'page', 'dialog', 'menu', 'presentation'];
    const unbind = Object.fromEntries(mixed.map((scope) => [scope, bind(scope, 'Escape')]));
    while (!send('Escape')) unbind[got.at(-1)]();
    expect(got).toEqual(['gesture', 'menu', 'dialog', 'presentation', 'screen', 'page']);
  });

  it('does not leave an open dialog', () => {
    let isOpen = true;
    onTestFinished(confineKeys('dialog', () => isOpen));
    bind('dialog', '/');
    bind('page', 'k');
    expect([send('k'), send('/'), got]).toEqual([true, false, ['dialog']]);
    isOpen = false;
    expect([send('k'), got]).toEqual([false, ['dialog', 'page']]);
  });

  it('that a list has used reaches a presentation, but not the page', () => {
    bind('page', 'Home');
    bind('presentation', 'ArrowRight');
    for (const key of ['Home', 'ArrowRight']) send(key, { isUsed: true });
    expect(got).toEqual(['presentation']);
  });
});

it('the space bar presses the focused button only if no scope has used it', () => {
  expect([send(' '), send(' ', { type: 'keyup' })]).toEqual([true, true]);
  bind('screen', ' ');
  expect([send(' '), send(' ', { type: 'keyup' })]).toEqual([false, false]);
});

describe('with character keys off', () => {
  it.each([
    ['page', 'k', {}, false],
    ['page', '?', { shiftKey: true }, false],
    ['page', '[', { ctrlKey: true, altKey: true }, false],
    ['page', 'л', {}, false],
    ['screen', '1', {}, false],
    ['presentation', 'b', {}, false],
    ['dialog', '/', {}, false],
    ['page', 'z', { ctrlKey: true }, true],
    ['page', ' ', {}, true],
    ['menu', 'Escape', {}, true],
    ['focus', '<', {}, true],
  ])('the scope %s gets “%s” with %j: %s', (scope, key, modifiers, isUsed) => {
    setCharacterKeys(false);
    onTestFinished(() => setCharacterKeys(true));
    bind(scope, key);
    send(key, modifiers);
    expect(got).toEqual(isUsed ? [scope] : []);
  });
});
