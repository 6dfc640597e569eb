import { bindKeys } from '../ui/keys/key-scopes';

/** Null until the user has begun to type. */
let text: string | null = null;
let stop = (): void => undefined;

/**
 * Collects what the user types into a field that does not exist yet. `isMeant` says whether the keys are for that field.
 */
export function collectText(isMeant: () => boolean): void {
  stop = bindKeys('focus', ({ key, ctrlKey, metaKey, altKey }) => {
    if (!isMeant()) return false;
    if (key === 'Backspace') text = text?.slice(0, -1) ?? null;
    else if (key === 'Enter') text = enter(text ?? '');
    else if (key.length === 1 && !ctrlKey && !metaKey && !altKey) text = (text ?? '') + key;
    return false;
  });
}

/** The next field starts with this text. */
export function keepText(typed: string): void {
  text = typed;
}

/** Enter is a line break at the end. */
export const enter = (typed: string): string => (typed === '' ? '' : `${typed}\n`);

/** Returns the text, so that a field can start with it, and stops collecting. */
export function takeText(): string | null {
  stop();
  const typed = text;
  text = null;
  return typed;
}
