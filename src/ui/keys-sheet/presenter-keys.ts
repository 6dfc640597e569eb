import type { KeyPress } from '../keys/key-press';
import { inEnglish } from '../keys/key-press';

/** The extra keys while presenting. */
export type PresenterAction = 'next' | 'previous' | 'blank' | 'laser' | 'notes' | 'undo' | 'swallow';

/**
 * Clickers send PageDown and PageUp or arrows, `b` or a full stop for the black screen, and F5 or Shift+F5 to start a talk. F5 would reload
 * the page, so we swallow it, and so we do with the key of the Workbench, which is hidden while presenting.
 */
const actions: Readonly<Record<string, PresenterAction>> = {
  PageDown: 'next',
  PageUp: 'previous',
  ArrowDown: 'next',
  ArrowUp: 'previous',
  b: 'blank',
  '.': 'blank',
  l: 'laser',
  n: 'notes',
  Backspace: 'undo',
  F5: 'swallow',
  d: 'swallow',
};

/** Returns null for a key that belongs to the page or to a text field. */
export function presenterActionOf(
  press: KeyPress & { readonly defaultPrevented: boolean },
  focused: { closest(selectors: string): unknown } | null,
): PresenterAction | null {
  if (press.defaultPrevented || press.ctrlKey || press.metaKey || press.altKey) return null;
  if (focused?.closest('input:not([type=range]), textarea, select')) return null;
  const { key: name } = inEnglish(press);
  return isForSpeaker(name) ? (actions[name] ?? null) : null;
}

/** Whether the key has another meaning while presenting. */
export const isForSpeaker = (key: string): boolean => Object.hasOwn(actions, key);

/** The keys for speakers, as the help shows them. */
export const presenterCaps = {
  next: ['PgDn', '↓'],
  previous: ['PgUp', '↑'],
  blank: ['b', '.'],
  laser: ['l'],
  notes: ['n'],
  undo: ['⌫'],
  leave: ['Esc'],
} as const;
