import type { Channel } from '../../features/present/ui/notes-channel';
import type { KeyPress } from '../../ui/keys/key-press';
import { inEnglish } from '../../ui/keys/key-press';
import { bindKeys } from '../../ui/keys/key-scopes';
import type { Focused } from '../../ui/keys-sheet/action-of';

/** Sends the keys of a clicker to the page, because a click into the notes takes the keyboard away from it. */
export function sendKeys(channel: Channel): void {
  bindKeys('presentation', (event) => {
    const english = inEnglish(event);
    if (!isClickerKey(english, event.target instanceof Element ? event.target : null)) return false;
    const [{ repeat }, { key, shiftKey }] = [event, english];
    channel.postMessage({ type: 'press', press: { key, shiftKey, repeat, cancelable: true } });
    return true;
  });
}

export const isClickerKey = ({ key, ctrlKey, metaKey, altKey }: KeyPress, focused: Focused | null): boolean =>
  !(ctrlKey || metaKey || altKey) &&
  // A clicker sends these two even while the speaker writes.
  (/^Page(Up|Down)$/.test(key) ||
    (/^([ b.]|Arrow(Left|Right)|Home|End|F5)$/.test(key) && !focused?.closest('textarea')));
