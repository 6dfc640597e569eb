import { describe, expect, it } from 'vitest';
import { presenterActionOf } from './presenter-keys';

const press = (key: string, more: object = {}) => ({
  ...{ key, ctrlKey: false, metaKey: false, altKey: false, defaultPrevented: false },
  ...more,
});
const inside = (kind: string) => ({
  closest: (selectors: string) => (selectors.split(', ').includes(kind) ? {} : null),
});

describe('keys while presenting', () => {
  it.each([
    ['PageDown', 'next'],
    ['PageUp', 'previous'],
    ['b', 'blank'],
    ['B', 'blank'],
    ['.', 'blank'],
    ['l', 'laser'],
    ['n', 'notes'],
    ['Backspace', 'undo'],
    ['F5', 'swallow'],
    ['d', 'swallow'],
  ])('%s is taken: %s', (key, action) => {
    expect(presenterActionOf(press(key), null)).toBe(action);
    expect(presenterActionOf(press(key), inside('button'))).toBe(action);
  });

  it.each([' ', 'ArrowRight', 'Home', 'k', '/', 'v', 'w', 'Escape', '?', 'toString'])('%s is the page’s', (key) => {
    expect(presenterActionOf(press(key), null)).toBeNull();
  });

  it('ignores keys in a text field', () => {
    for (const kind of ['textarea', 'select', 'input:not([type=range])'])
      expect(presenterActionOf(press('b'), inside(kind)), kind).toBeNull();
  });

  it('ignores keys with a modifier, and keys that something else has handled', () => {
    for (const more of [{ ctrlKey: true }, { metaKey: true }, { altKey: true }, { defaultPrevented: true }])
      expect(presenterActionOf(press('b', more), null)).toBeNull();
  });
});
