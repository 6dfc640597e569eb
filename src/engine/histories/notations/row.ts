import { cutAt, isSign, type Token, type Tokens, textOf, tokensIn, wordList } from '../../text/line-tokens';
import { numberingLength } from '../../text/titles';
import { inHalfWidth } from '../line-words';
import type { Position } from '../operation';
import { maskQuotes } from '../quotes';
import { isInitialWord } from './first-values';
import { kindOf, type LineKind } from './line-kinds';
import { shortCallAt } from './short-call';

/** A line of a typed history. */
export interface Row {
  readonly line: number;
  readonly kind: LineKind;
  readonly typed: string;
  /** With ASCII signs, without its comment or remark, and with spaces in place of its margin. */
  readonly text: string;
  /** The number, bullet or quotation mark at its start. */
  readonly margin: string;
  readonly hasAside: boolean;
  positionOf(index: number): Position;
}

/** Text with ASCII in place of all that draws a line or the end of a bar. */
export const withPlainStrokes = (text: string): string =>
  text
    .replace(/[─━═]/g, '-')
    .replace(/[│├┤┃]|\[(?=-\D)/g, '|')
    .replaceAll('-]', '-|');

export function rowOf(typed: string, line: number): Row {
  const { line: plain, columnAt } = inHalfWidth(typed);
  const code = withPlainStrokes(plain.slice(0, maskQuotes(plain).search(/#|\/\/|$/))).trimEnd();
  const margin = marginOf(code);
  const whole = withoutLoneQuote(' '.repeat(margin.length) + code.slice(margin.length));
  const all = tokensIn(whole);
  const [tokens, aside] = cutAt(all, (_, i) => startsAside(all, i));
  return {
    line,
    kind: kindOf(tokens),
    typed,
    text: whole.slice(0, whole.length - textOf(aside).length).trimEnd(),
    margin,
    hasAside: aside.length > 0,
    positionOf: (index) => ({ line, column: columnAt(index) }),
  };
}

/** Before a row without a name, a number could count steps, clients or examples. So it stays, and is refused. */
function marginOf(text: string): string {
  const [quote] = /^[\s>]*["“](?=[^"“”]*["”]?$)/.exec(text) ?? [];
  if (quote !== undefined) return quote;
  const [, tokens] = cutAt(tokensIn(text), (token) => !isSign(token, '>', '\t'));
  const rest = tokens.slice(isSign(tokens[0], ...'-*•') && tokens[1]?.space !== '' ? 1 : numberingLength(tokens));
  const hasName =
    rest[0]?.kind === 'word' && rest[1]?.kind !== 'group' && rest.slice(1, 3).some((token) => isSign(token, ':'));
  return hasName && rest.length < tokens.length ? text.slice(0, text.length - textOf(rest).length) : '';
}

const withoutLoneQuote = (text: string): string => text.replace(/^([^"“”]*)["”]$/, '$1').trimEnd();

export const isResultWord = wordList('returns? returned gets got reads sees result 返回 读到');
const isCall = (token: Token): boolean => /^[([|]|^[wr]\w+\d/i.test(token.text);

/** Two words in a row, as in `P2's read` or `stale, but legal`, are no arguments of a call. Chinese needs no spaces. */
const isSentence = (tokens: Tokens): boolean =>
  tokens.some(
    ({ kind, text }, i) =>
      kind === 'word' &&
      (/^\p{sc=Han}{2}/u.test(text) ||
        (/^\p{L}{3}/u.test(text) && (tokens[i - 1]?.kind === 'word' || tokens[i + 1]?.kind === 'word'))),
  );

const isOnlyProse = (tokens: Tokens): boolean =>
  !tokens.some((token, i) => isCall(token) || shortCallAt(textOf(tokens.slice(i, i + 4)), 0) !== null) &&
  isSentence(tokens) &&
  !isResultWord(tokens[0]);

/** Words at the end of a row, after a mark or in brackets: `← wrong`, `(a stale read)`. In `W (x = 1)`, they are arguments. */
function startsAside(tokens: Tokens, at: number): boolean {
  const [before, token] = [tokens[at - 1], tokens[at]];
  if (token === undefined) return false;
  const isApart = before === undefined || token.space.length > 1 || isSign(before, '|', '\t');
  const isArrow = /^(?:←|<-)/.test(token.text) && (isApart || (token.space !== '' && before?.kind === 'number'));
  if (isArrow || isSign(token, ...'✓✔✗✘✅❌')) return !tokens.slice(at).some(isCall);
  if (isSign(token, '-', '--') && token.space !== '' && before?.kind === 'number')
    return isOnlyProse(tokens.slice(at + 1));
  const [first, second] = token.inner;
  if (
    at < tokens.length - (isSign(tokens.at(-1), '.', ';') ? 2 : 1) ||
    first === undefined ||
    first.kind === 'sign' ||
    token.text.includes('|')
  )
    return false;
  if (before === undefined && token.inner.some(isInitialWord)) return false;
  // In `|--read(x)--| (returns 7)`, the bar needs it.
  if (isResultWord(first) && isSign(before, '|') && tokens[at - 3]?.inner.length === 1) return false;
  const isRow = isSign(second, ':') && shortCallAt(textOf(token.inner.slice(2)), 0) !== null;
  const hasWords =
    second === undefined
      ? /^\p{L}{4}|^\p{sc=Han}/u.test(first.text)
      : second.space !== '' || (isSentence(token.inner) && !isRow);
  const lastWord = textOf(tokens.slice(0, at)).split(' ').at(-1) ?? '';
  const isAfterValue = before?.kind !== 'word' || /\)=?[^wr]$/i.test(lastWord);
  return (
    hasWords &&
    (isApart ||
      ((token.space !== '' || (isAfterValue && isSentence(token.inner))) && /\)|^\d+$|^[wr][a-z]\d+$/i.test(lastWord)))
  );
}
