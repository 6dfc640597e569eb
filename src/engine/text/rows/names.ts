import { isSign, isWhole, type Token, type Tokens, textOf, wordList } from '../line-tokens';
import { isTitleWord, numberingLength } from '../titles';
import { isBar, isEntry, isSquare } from './entries';
import { columnOf, isFiller, isNothing, isRole, isServerWord } from './vocabulary';

export interface Name {
  /** `S1` and `node 2` are servers, and `leader` is a role. Whether `n1`, `(a)` or `alpha` is a server depends on the other lines. */
  readonly kind: 'server' | 'role' | 'numbered' | 'letter' | 'title' | 'other';
  readonly text: string;
  /** Equal for names of one pattern, such as `n1` and `n2`. */
  readonly family: string;
  readonly id: number | null;
  /** In tokens. */
  readonly length: number;
}

export const isColon = (token: Token | undefined): boolean => isSign(token, ':', '=', '->', '-->', '=>');
export const isKnownName = (name: Name | null): boolean => name?.kind === 'server' || name?.kind === 'role';

const isLetter = wordList(String.raw`[a-z\p{sc=Greek}]`);
const isArticle = wordList('the old new');
const isAddress = wordList(String.raw`\d+\.\d+\.\d+\.\d+`);
const longestName = 8;

/** The name that begins at this position, or null. */
export function nameAt(line: Tokens, at = 0): Name | null {
  const tokens = line.slice(at, at + longestName);
  const [first, second, third] = tokens;
  if (first === undefined) return null;
  const inner = isArticle(first) || isRole(first) || isServerWord(first) ? innerName(tokens) : null;
  if (inner !== null) return inner;
  const item = first.inner.length === 1 ? first.inner[0] : first;
  if (item !== undefined && isLetter(item) && numberingLength(tokens) > 0)
    return { kind: 'letter', text: item.text, family: '()', id: null, length: numberingLength(tokens) };
  if (first.kind === 'group') return bracketedName(first);
  if (isAddress(first)) {
    const hasPort = isSign(second, ':') && isWhole(third) && third?.space === '';
    return { kind: 'numbered', text: first.text, family: '.', id: null, length: hasPort ? 3 : 1 };
  }
  // `T1: 1 2` has a name, and `T1:x` is an entry.
  const isTerm = isEntry(first) && !(isSign(second, ':') && third?.space !== '') && !isWhole(second);
  return first.kind !== 'word' || isNothing(first) || isTerm ? null : wordName(first, tokens);
}

/** The second part of `old leader` or `Leader S1`. */
function innerName(tokens: Tokens): Name | null {
  const name = nameAt(tokens, 1);
  if (name === null || !(isKnownName(name) || name.kind === 'numbered')) return null;
  return { ...name, text: `${tokens[0]?.text} ${name.text}`, length: name.length + 1 };
}

function bracketedName({ inner }: Token): Name | null {
  const name = nameAt(inner);
  return name?.length === inner.length && (isKnownName(name) || name.id !== null) ? { ...name, length: 1 } : null;
}

function wordName(word: Token, tokens: Tokens): Name | null {
  const length = 1 + suffixLength(word, tokens.slice(1));
  const text = textOf(tokens.slice(0, length));
  const [stem = '', digits] = text
    .slice(0, 80)
    .replace(/([a-z\p{sc=Han}])([A-Z])$/u, '$1 $2')
    .split(/[ ._#[-]*(\d+)|[ _-][a-z]$/i);
  const kind = kindOf({ text: stem }, digits !== undefined);
  const column = columnOf(word.text);
  const isLabel = isFiller(word) || (column !== null && column !== 'name');
  if (isLabel && kind !== 'role' && !(column === 'log' && length > 1)) return null;
  // Followers are numbered without their leader, so their numbers are no ids.
  const id =
    digits === undefined || /^(?:[ft]|row|follower|observer|.随者|观察者)$/i.test(stem) ? null : Number(digits);
  return { kind, text, family: kind === 'numbered' ? stem.toLowerCase() : kind, id, length };
}

function kindOf(stem: Pick<Token, 'text'>, hasNumber: boolean): Name['kind'] {
  if (isTitleWord(stem)) return 'title';
  if (isRole(stem)) return 'role';
  if (isServerWord(stem) || (hasNumber && /^s$/i.test(stem.text))) return 'server';
  return hasNumber ? 'numbered' : isLetter(stem) ? 'letter' : 'other';
}

/** The tokens after a word that belong to its name: `Server 1`, `node #2`, `Follower B`, `log[3] =`. In `leader 1 1`, none do. */
function suffixLength(word: Token, [next, after, third]: Tokens): number {
  if (next === undefined || /\d/.test(word.text)) return 0;
  if (isSign(next, '#') && isWhole(after)) return 2;
  if (next.kind === 'group') return Number(next.inner.length === 1 && isWhole(next.inner[0]) && isColon(after));
  if (isLetter(next)) return Number(isServerWord(word) || isRole(word) || isColon(after));
  if (!isWhole(next)) return 0;
  if (isServerWord(word) || isTitleWord(word) || (next.space === '' && columnOf(word.text) === null)) return 1;
  if (word.text === 'S') return Number(isColon(after));
  // In `leader 1:x`, the number begins an entry.
  if (isColon(after))
    return Number(!isLetter(word) && (third?.space !== '' || third.kind !== 'word' || columnOf(third.text) !== null));
  const isBeforeGroup =
    isSquare(after) ||
    (after?.kind === 'group' && (isColon(third) || isEntry(third) || (isRole(word) && isEntry(after))));
  return Number(!isLetter(word) && (isBar(after) || isBeforeGroup || columnOf(after?.text) !== null));
}
