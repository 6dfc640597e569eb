import { cutAt, flat, isSign, isWhole, type Token, type Tokens, textOf, tokensIn, wordList } from '../line-tokens';
import { halfWidth } from '../typed-signs';
import { gap } from './gap';
import { columnOf, isNothing, isUnit } from './vocabulary';

/** ASCII signs, except in double quotes. */
export const plain = (text: string): string =>
  text.replace(/[“”]/g, '"').replace(/("[^"\n]*")|[^"]+/g, (part, quoted) => quoted ?? halfWidth(part));

/** The words of one log. Spaces, commas, bars and brackets separate them, except in double quotes. Gaps at its end only fill a table. */
export function wordsIn(text: string): readonly string[] {
  const words = (plain(text).match(/(?:"[^"]*"|[^\s,;|()[\]{}<>⟨⟩`])+/g) ?? []).map((word) =>
    isNothing({ text: word }) ? gap : word.replace(/^(["'])(\d[\w.:]*)\1$/, '$2'),
  );
  return words.slice(0, words.findLastIndex((word) => word !== gap) + 1);
}

export const isBar = (token: Token | undefined): boolean => isSign(token, '|', '\t');
export const isSquare = (token: Token | undefined): boolean => token?.kind === 'group' && token.text[0] === '[';

const isLabelledNumber = wordList(String.raw`(?:t|term|i|idx|index)\d+(?:i\d+)?`);
const isEntryLabel = (token: Token): boolean =>
  ['term', 'index'].includes(columnOf(token.text) ?? '') || /^[ti]$/i.test(token.text);

/** Such as `4 marks`. */
export const isAmount = ([number, unit]: Tokens): boolean => number?.kind === 'number' && isUnit(unit);

/** Whether the token is an entry of some protocol, a list of entries, or the start of one. */
export function isEntry(token: Token | undefined): boolean {
  if (token === undefined) return false;
  if (token.kind !== 'group') return token.kind === 'word' ? isLabelledNumber(token) : /^"?\d/.test(token.text);
  const [first, second] = token.inner.filter((each) => each.kind !== 'sign' && !isNothing(each));
  return first !== undefined && !isAmount(token.inner) && isEntry(isEntryLabel(first) ? second : first);
}

/** Such as `-`, `[]` or `(empty)`. */
export const isEmptyEntry = (token: Token): boolean => flat([token]).every(isNothing);

/** A shorter word is more likely a typo or a command. */
export const isProseWord = (token: Token | undefined): boolean =>
  token?.kind === 'word' && /^(?:\p{L}{3}|\p{sc=Han})/u.test(token.text) && !isNothing(token) && !isEntry(token);

/** Such as `(lagging)` or `(3 entries)`, but not `(term 2)` or `(set x=1)`. */
export const isRemark = (token: Token): boolean =>
  isAmount(token.inner) ||
  (token.text[0] === '(' &&
    !isEntry(token) &&
    token.inner.some(isProseWord) &&
    !token.inner.some((each) => isSign(each, '=', ':')));

/** Separates a log from what its author says about it. Not for logs whose entries have words as values. */
export function cutRemarks(typed: string): { readonly log: string; readonly remarks: readonly string[] } {
  const tokens = tokensIn(typed.replace(/[*`]/g, ''));
  const last = tokens.findLastIndex(isEntry);
  const square = tokens.findLastIndex((token) => isSquare(token) && (isEntry(token) || isEmptyEntry(token)));
  const afterSquare = square === -1 ? -1 : tokens.findIndex(({ kind }, i) => i > square && kind !== 'sign');
  const [log, tail] = cutAt(tokens, (token, i) => {
    const [first] = flat([token]);
    if (i === afterSquare) return first?.kind === 'word' && !isEntry(first);
    const isApart = token.space !== '' || isSign(tokens[i - 1], ',', '|', '\t');
    return last !== -1 && i > last && isApart && isProseWord(first) && !isSign(tokens[i - 1], ':', '=');
  });
  const entries = log.filter((token) => !isRemark(token));
  return {
    log: textOf(entries.slice(0, entries.findLastIndex((token) => !isSign(token, '->', '=>')) + 1)).replace(
      /([\d)\]])\.$/,
      '$1',
    ),
    remarks: [...log.filter(isRemark).map(({ text }) => text), textOf(tail)].filter((text) => text !== ''),
  };
}

/** A dash before every log is a bullet, or ends a name. Not for logs that can begin with a gap. */
export function withoutBullets<Log extends { readonly text: string }>(logs: readonly Log[]): readonly Log[] {
  const haveBullets = logs.every(({ text }) => /^\s*(?:- |-?$)/.test(text));
  return haveBullets ? logs.map((log) => ({ ...log, text: log.text.replace(gap, '').trim() })) : logs;
}

/** Whether these are two or more numbers that go up by one. */
export const isCounting = (tokens: Tokens): boolean =>
  tokens.length > 1 && tokens.every((token, i) => isWhole(token) && Number(token.text) - i === Number(tokens[0]?.text));

const groupedDigits = /(?:^|[^\w.:,'’])(\d{1,3}(?:[,'’]\d{3})+)(?![\w:]|[.,]\d)/g;

/** Whether a log has a number such as `1,200` or `3万`. Close numbers, as in `99,100`, are a list, and `(1,200)` is a pair. */
export function hasGroupedDigits(text: string): boolean {
  if (/\d ?[千万亿]/.test(text)) return true;
  const outsideLists = text.replace(/[(<⟨[][\d,]*[)>⟩\]]/g, '');
  return [...outsideLists.matchAll(groupedDigits)].some(([, number = '']) =>
    number
      .split(/\D/)
      .some((group, i, all) => i > 0 && (group.startsWith('0') || Math.abs(Number(group) - Number(all[i - 1])) > 9)),
  );
}
