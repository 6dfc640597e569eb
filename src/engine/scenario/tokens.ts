import { typedQuoteAt } from '../text/typed-quotes';
import { meantAscii } from '../text/typed-signs';

/** A word of a line, without its quotes. */
export interface Token {
  readonly text: string;
  /** Counted from 1. */
  readonly column: number;
  readonly isQuoted: boolean;
}
export type Tokens =
  /** `end` is the position of the comment, or of the end of the line. */
  { readonly ok: true; readonly tokens: readonly Token[]; readonly end: number } | Unreadable;
type Unreadable = { readonly ok: false; readonly column: number; readonly found: string; readonly expected: string };

/** Up to this revision, only straight double quotes were quotes. All others were part of the data. */
export const lastLiteralRevision = 2;

/**
 * Splits a line into words. `#` starts a comment, except before a digit inside the line: `#12` is a message. It knows only straight
 * double quotes, as in the requests of saved runs.
 */
export const tokenize = (line: string): Tokens => split(line, /#/, literalWord);

/** The same for a line that a user has typed. Curly and single quotes are quotes too. */
export const tokenizeTyped = (line: string): Tokens => split(line, /[#＃]/, typedWord);

/** The same, but each word without quotes becomes ASCII if it can. For a line that makes no sense as it is. */
export function tokenizeAsAscii(line: string): Tokens {
  const read = tokenizeTyped(line);
  if (!read.ok) return read;
  const tokens = read.tokens.map((token) => (token.isQuoted ? token : { ...token, text: meantAscii(token.text) }));
  return { ...read, tokens: tokens.filter(({ text, isQuoted }) => isQuoted || text !== '') };
}

/** Adds quotes to a command that a program has written, so that `tokenizeTyped` finds the same words as `tokenize`. */
export const asTyped = (line: string): string =>
  line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\S+/g, (word) =>
    /^['‘’＇“”„＂＃／–—－−]/.test(word) ? JSON.stringify(word) : word,
  );

type Word = { readonly ok: true; readonly text: string; readonly isQuoted: boolean; readonly end: number } | Unreadable;

function split(line: string, comment: RegExp, wordAt: (line: string, at: number) => Word): Tokens {
  const tokens: Token[] = [];
  const startsComment = (at: number): boolean =>
    comment.test(line.charAt(at)) && !(tokens.length > 0 && /^(?:#\d|＃[\d０-９])/.test(line.slice(at, at + 2)));
  let at = skipSpaces(line, 0);
  while (at < line.length && !startsComment(at)) {
    const word = wordAt(line, at);
    if (!word.ok) return word;
    tokens.push({ text: word.text, column: at + 1, isQuoted: word.isQuoted });
    at = skipSpaces(line, word.end);
  }
  return { ok: true, tokens, end: at };
}

const unreadable = (at: number, found: string, expected: string): Unreadable => ({
  ok: false,
  column: at + 1,
  found,
  expected,
});

function literalWord(line: string, at: number): Word {
  const isQuoted = line.charAt(at) === '"';
  const end = isQuoted ? endOfQuoted(line, at) : endOfWord(line, at);
  if (end === null) return unreadable(at, line.slice(at), 'scenario.closingQuote');
  const text = isQuoted ? unquote(line.slice(at, end)) : line.slice(at, end);
  if (text === null) return unreadable(at, line.slice(at, end), 'scenario.escapes');
  if (endOfWord(line, end) > end) return unreadable(end, line.slice(end, endOfWord(line, end)), 'scenario.space');
  return { ok: true, text, isQuoted, end };
}

function typedWord(line: string, at: number): Word {
  const literal = literalWord(line, at);
  if (literal.ok ? literal.isQuoted : literal.expected === 'scenario.escapes') return literal;
  const quoted = typedQuoteAt(line, at);
  if (quoted !== null && endOfWord(line, quoted.end) === quoted.end) return { ok: true, isQuoted: true, ...quoted };
  if (!literal.ok) return literal;
  // A single quote can be an apostrophe.
  if (quoted === null && /[“”„＂]/.test(line.charAt(at)))
    return unreadable(at, line.slice(at), 'scenario.closingQuote');
  // A request takes any word as a path. So a wrong slash or a dash before an option would not be refused.
  const text = literal.text.startsWith('／') ? literal.text.replaceAll('／', '/') : literal.text;
  return { ...literal, text: text.replace(/^[–—－−](?=[A-Za-z]{1,2}$)/, '-') };
}

const isSpace = (line: string, at: number): boolean => /\s/.test(line.charAt(at));

function skipSpaces(line: string, from: number): number {
  let at = from;
  while (at < line.length && isSpace(line, at)) at++;
  return at;
}

function endOfWord(line: string, from: number): number {
  let at = from;
  while (at < line.length && !isSpace(line, at)) at++;
  return at;
}

/** The position after the closing quote, or null if there is none. */
function endOfQuoted(line: string, from: number): number | null {
  for (let at = from + 1; at < line.length; at++) {
    if (line.charAt(at) === '\\') at++;
    else if (line.charAt(at) === '"') return at + 1;
  }
  return null;
}

function unquote(quoted: string): string | null {
  try {
    // JSON does not allow a tab in quotes, but a scenario does.
    const text: unknown = JSON.parse(quoted.replaceAll('\t', '\\t'));
    return typeof text === 'string' ? text : null;
  } catch {
    return null;
  }
}
