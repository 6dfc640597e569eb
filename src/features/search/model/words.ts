/** A word of a text, or one Chinese character. */
export interface Token {
  /** In lower case. */
  readonly word: string;
  readonly stem: string;
  readonly isHan: boolean;
  /** Whether it is a Chinese character that directly follows another one. */
  readonly isJoined: boolean;
}

export function tokensIn(text: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const part of withoutFalseNames(folded(text)).match(parts) ?? []) {
    const [first, known] = [tokens.length, knownWords.get(part)];
    if (known !== undefined || !hasHan(part)) tokens.push(known ?? newWord(part));
    else for (const word of part) tokens.push({ word, stem: word, isHan: true, isJoined: tokens.length > first });
  }
  return tokens;
}

/** Without its ending, `two phases` would name two-phase commit. */
const withoutFalseNames = (text: string): string => text.replaceAll('two phases', 'both phases');

/** A run of Chinese characters, or one of other letters and digits. */
const parts = /[^\p{Script=Han}\p{P}\p{S}\p{Z}\p{C}\p{M}]+|[^\P{Script=Han}\p{P}\p{S}\p{M}]+/gu;

/** The texts have each word dozens of times. */
const knownWords = new Map<string, Token>();

function newWord(word: string): Token {
  const token = { word, stem: stemOf(word), isHan: false, isJoined: false };
  knownWords.set(word, token);
  return token;
}

export const hasHan = (text: string): boolean => /\p{Script=Han}/u.test(text);

const folded = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[’']s?\b/g, '');

/** Removes everything but letters, digits and single spaces. */
export const plain = (text: string): string =>
  folded(text)
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

/** Only the letters and digits, so that neither case, spaces nor punctuation make two names differ. */
export const nameKey = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '');

/** The stems between spaces, so that a phrase is in a text only as whole words. */
export const stemsOf = (tokens: readonly Token[]): string => ` ${tokens.map((token) => token.stem).join(' ')} `;

export const stemmed = (text: string): string => stemsOf(tokensIn(text));

const endings = ['ations', 'ation', 'ating', 'ated', 'ates', 'ate', 'ing', 'ions', 'ion', 'ed', 'es', 's', 'e'];

/** In lower case, these would have the stems of `case`, `based` and `side`. */
const abbreviations = new Set(['cas', 'base', 'sid']);

/** A word without its ending. `crashes` and `crashed` become `crash`, and `entry` and `entries` become `entri`. */
export function stemOf(word: string): string {
  if (abbreviations.has(word)) return word.toUpperCase();
  // `state` and `create` have no such ending as `replicate`.
  const fits = (each: string): boolean => word.endsWith(each) && word.length - each.length >= (each[0] === 'a' ? 5 : 3);
  const start = word.slice(0, word.length - (endings.find(fits)?.length ?? 0));
  return start
    .replace(/([a-z])\1$/, '$1')
    .replace(/(..)y$/, '$1i')
    .replace(/(....)is$/, '$1iz');
}

/** The ending of a noun, and that of its adjective. Only a word that no text has is read this way. */
const derivations = Object.entries({
  ness: '',
  bility: 'ble',
  ity: '',
  ency: 'ent',
  ence: 'ent',
  ancy: 'ant',
  ance: 'ant',
});

/** The adjectives from which a noun can derive: `fair` for `fairness`, and `reentrant` for `reentrancy`. */
export const basesOf = (word: string): readonly string[] =>
  derivations.flatMap(([noun, adjective]) =>
    word.endsWith(noun) && word.length - noun.length >= 4 ? word.slice(0, -noun.length) + adjective : [],
  );
