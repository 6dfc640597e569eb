/** The part of `KeyboardEvent` that we need, so that tests can run without a page. */
export type KeyPress = Pick<KeyboardEvent, 'key' | 'altKey' | 'ctrlKey' | 'metaKey' | 'shiftKey'>;

/**
 * The same press on an English keyboard. Other layouts need Option or AltGr for signs such as `[`, and have their own letters,
 * as Russian does. Letters are in lower case.
 */
export function inEnglish(press: KeyPress & { readonly code?: string }): KeyPress {
  const { key, code = '', shiftKey, metaKey } = press;
  const isTyped = press.altKey && /^[!-/:-@[-`{-~]$/.test(key);
  const isForeign = /^\p{L}$/u.test(key) && !/\p{Script=Latin}/u.test(key) && !press.altKey;
  const english = isForeign ? (signs[code] ?? /^Key(.)$/.exec(code)?.[1] ?? key) : key;
  return {
    key: english.length === 1 ? english.toLowerCase() : english,
    altKey: press.altKey && !isTyped,
    ctrlKey: press.ctrlKey && !isTyped,
    metaKey,
    shiftKey,
  };
}

const signs: Readonly<Record<string, string>> = { BracketLeft: '[', BracketRight: ']', Comma: ',', Period: '.' };
