import { inEnglish, type KeyPress } from '../keys/key-press';
import { textFields } from '../keys/text-fields';
import { type KeyAction, keyBindings } from './keys';

/** The only method that we need of the focused element, so that tests work without a page. */
export interface Focused {
  closest(selectors: string): unknown;
}

interface Press extends KeyPress {
  readonly defaultPrevented: boolean;
}

/**
 * The action of a key. Null with a modifier (except undo and redo), or if the element has handled the key itself. In text fields
 * only Escape has one. Space always plays or pauses, even if a button has the focus. Enter presses it.
 */
export function actionOf(event: Press, focused: Focused | null): KeyAction | null {
  const press = inEnglish(event);
  if (event.defaultPrevented || press.altKey) return null;
  if (focused?.closest(textFields)) return press.key === 'Escape' ? 'escape' : null;
  if (press.ctrlKey || press.metaKey) return historyAction(press);
  // A select element uses the arrow keys itself. Letters belong to the page.
  if (press.key.length > 1 && focused?.closest('select')) return null;
  const wanted = press.shiftKey && press.key.length > 1 ? `Shift+${press.key}` : press.key;
  return keyBindings[wanted] ?? null;
}

/** The usual keys for undo and redo: Ctrl or Cmd with Z, and with Shift+Z or Y. */
function historyAction({ key, shiftKey }: KeyPress): KeyAction | null {
  if (key === 'z') return shiftKey ? 'redo' : 'undo';
  return key === 'y' ? 'redo' : null;
}
