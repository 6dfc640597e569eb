import { describe, expect, it } from 'vitest';
import { languages } from '../engine/i18n/languages';
import { createTranslator, hasText } from '../engine/i18n/translator';
import { actionOf, type Focused } from '../ui/keys-sheet/action-of';
import { helpTextOf, keyBindings } from '../ui/keys-sheet/keys';

const press = (key: string, modifiers: Partial<Parameters<typeof actionOf>[0]> = {}) => ({
  ...{ key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, defaultPrevented: false },
  ...modifiers,
});
/** A focused element inside an element of this kind. */
const inside = (kind: string): Focused => ({
  closest: (selectors) => (selectors.split(', ').some((s) => s === kind) ? {} : null),
});
const nowhere = inside('nothing');

describe('keys', () => {
  it.each(Object.entries(keyBindings))('%j triggers %s wherever the focus is', (key, action) => {
    const [last = '', ...modifiers] = key.split('+').toReversed();
    const pressed = press(last, { shiftKey: modifiers.includes('Shift') || last === '?' });
    expect(actionOf(pressed, null)).toBe(action);
    expect(actionOf(pressed, nowhere)).toBe(action);
    expect(actionOf(pressed, inside('textarea'))).toBe(action === 'escape' ? 'escape' : null);
    if (key !== 'z' && key !== 'y') {
      expect(actionOf({ ...pressed, ctrlKey: true }, null)).toBeNull();
      expect(actionOf({ ...pressed, metaKey: true }, null)).toBeNull();
    }
    expect(actionOf({ ...pressed, defaultPrevented: true }, null)).toBeNull();
  });

  it('play with space, even if a button has the focus', () => {
    for (const kind of ['button', '[role=menuitem]', 'select', 'nothing'])
      expect(actionOf(press(' '), inside(kind))).toBe('togglePlay');
    expect(actionOf(press(' '), inside('textarea'))).toBeNull();
  });

  it('leave the arrow keys to a select element, but not the letters', () => {
    expect(actionOf(press('ArrowLeft'), inside('select'))).toBeNull();
    expect(actionOf(press('End'), inside('select'))).toBeNull();
    expect(actionOf(press('k'), inside('select'))).toBe('crash');
    expect(actionOf(press('?', { shiftKey: true }), inside('select'))).toBe('keys');
  });

  it('work with caps lock, and ignore unknown keys', () => {
    expect(actionOf(press('K', { shiftKey: true }), null)).toBe('crash');
    expect(actionOf(press('q'), null)).toBeNull();
    expect(actionOf(press('Home', { shiftKey: true }), null)).toBeNull();
  });

  it.each([
    ['Option on a German Mac', '[', { code: 'Digit5', altKey: true }, 'slower'],
    ['AltGr', ']', { code: 'Digit9', altKey: true, ctrlKey: true }, 'faster'],
    ['a Russian letter', 'л', { code: 'KeyK' }, 'crash'],
    ['a Russian letter on a bracket', 'х', { code: 'BracketLeft' }, 'slower'],
    ['Ctrl with a Russian letter', 'я', { code: 'KeyZ', ctrlKey: true }, 'undo'],
    ['a German Z', 'z', { code: 'KeyY', ctrlKey: true }, 'undo'],
    ['Alt with a letter', 'k', { code: 'KeyK', altKey: true }, null],
  ])('understand %s', (_, key, more, action) => {
    expect(actionOf(press(key, more), null)).toBe(action);
  });

  it('include the usual keys for undo and redo', () => {
    expect(actionOf(press('z', { ctrlKey: true }), null)).toBe('undo');
    expect(actionOf(press('z', { metaKey: true }), inside('button'))).toBe('undo');
    expect(actionOf(press('Z', { ctrlKey: true, shiftKey: true }), null)).toBe('redo');
    expect(actionOf(press('y', { ctrlKey: true }), null)).toBe('redo');
    expect(actionOf(press('z', { ctrlKey: true }), inside('textarea'))).toBeNull();
  });

  it('have one key for each action, and a label in every language', () => {
    const actions = Object.values(keyBindings);
    expect(new Set(actions).size).toBe(actions.length);
    for (const language of languages) {
      for (const action of actions)
        expect(hasText(language, helpTextOf(action)), createTranslator(language)(action)).toBe(true);
    }
  });
});
