import type { Token } from './tokens';

export interface Failure {
  readonly column: number;
  readonly found: string;
  readonly expected: string;
}

/** Reads words from left to right. After `fail`, all callers return null. The user sees the first failure. */
export interface Cursor {
  /** The next word, or null at the end of the line. It does not move the cursor. */
  peek(): Token | null;
  /** All remaining words. It does not move the cursor. */
  rest(): readonly Token[];
  skip(count?: number): void;
  /** Reports what should be there instead of the next word, or of a later one. */
  fail(expected: string, further?: number): null;
  failure(): Failure | null;
}

export function cursorOver(tokens: readonly Token[], lineLength: number): Cursor {
  let at = 0;
  let failure: Failure | null = null;
  return {
    peek: () => tokens[at] ?? null,
    rest: () => tokens.slice(at),
    skip: (count = 1) => {
      at += count;
    },
    fail: (expected, further = 0) => {
      const token = tokens[at + further];
      failure ??= { column: token?.column ?? lineLength + 1, found: token?.text ?? '', expected };
      return null;
    },
    failure: () => failure,
  };
}

/** Reads this word if it comes next. Case does not matter. */
export function takeWord(cursor: Cursor, word: string): boolean {
  const token = cursor.peek();
  const isIt = token !== null && !token.isQuoted && token.text.toLowerCase() === word.toLowerCase();
  if (isIt) cursor.skip();
  return isIt;
}

/** Reads the next word with `read`, or fails. */
export function takeAs<T>(cursor: Cursor, read: (text: string) => T | null, expected: string): T | null {
  const token = cursor.peek();
  const value = token === null || token.isQuoted ? null : read(token.text);
  if (value === null) return cursor.fail(expected);
  cursor.skip();
  return value;
}

/** `1 ms .. 5 ms` has the most. */
const mostWordsOfQuantity = 5;

/** Reads a quantity if one comes next. It can have spaces, as in `5 s`. */
export function takeQuantityIfAny<T>(cursor: Cursor, read: (text: string) => T | null): T | null {
  const next = cursor.rest().slice(0, mostWordsOfQuantity);
  for (let count = next.length; count > 0; count--) {
    const words = next.slice(0, count);
    const value = words.some(({ isQuoted }) => isQuoted) ? null : read(textOf(words));
    if (value === null) continue;
    cursor.skip(count);
    return value;
  }
  return null;
}

export const textOf = (words: readonly Token[]): string => words.map(({ text }) => text).join(' ');

export const takeQuantity = <T>(cursor: Cursor, read: (text: string) => T | null, expected: string): T | null =>
  takeQuantityIfAny(cursor, read) ?? cursor.fail(expected);

/** Fails unless the line ends here. */
export function takeEnd(cursor: Cursor): true | null {
  return cursor.peek() === null ? true : cursor.fail('scenario.endOfLine');
}
