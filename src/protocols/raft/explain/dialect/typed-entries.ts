import { wordsIn } from '../../../../engine/text/rows/entries';

export interface TypedEntry {
  readonly found: string;
  /** A term, or a term and an index in either order. None if this is no entry. */
  readonly numbers: readonly number[];
  /** The text says which number is which. Then the index is first. */
  readonly isLabelled: boolean;
  /** It is only a number. */
  readonly isBare: boolean;
  readonly command: string;
}

const group = /\([^()]*\)/g;

/** Every kind of bracket becomes a parenthesis, and the pairs of `1,1 2,1` get one. */
function normalized(text: string): string {
  const round = text
    .replace(/<-/g, '←')
    .replace(/->/g, '→')
    .replace(/[[{<⟨]/g, '(')
    .replace(/[\]}>⟩]/g, ')');
  const tight = round
    .replace(/([\d:,] ?\p{L})'/gu, '$1′')
    .replace(/["']/g, '')
    .replace(/ ?([:=←→]) ?/g, '$1');
  return /^[\s|]*(?:\d+,\d+[\s|]+)+\d+,\d+[\s|-]*$/.test(tight) ? tight.replace(/\d+,\d+/g, '($&)') : tight;
}

/** Whether brackets enclose single entries, as in `(1,1) (2,1)`, and not the log or parts of it. */
export function hasTuples(text: string): boolean {
  const round = normalized(text);
  const sizes = (round.match(group) ?? []).map((each) => wordsIn(each).length).filter((size) => size > 0);
  const haveCommands = /\([^()]*\p{L}/u.test(round) || /\(\d+, ?\d+, ?\d+\)/.test(text);
  return (sizes.length > 1 || text.startsWith('[(')) && (haveCommands || sizes.every((size) => size === 2));
}

/** The entries of one log. `areTuples` decides whether a lone `(1, 2)` is one entry or two. */
export function entriesIn(text: string, areTuples: boolean): readonly TypedEntry[] {
  const round = normalized(text).replace(/^[\s|]+/, '');
  const inner = /^\(((?:[^()]|\([^()]*\))*)\)[\s|,;]*$/.exec(round)?.[1];
  const isOneEntry =
    inner !== undefined && !/\(|[ ,]\d+:/.test(inner) && (areTuples || /^\d+, ?\p{L}[^,]*$|index|idx/iu.test(inner));
  const list = isOneEntry ? round : (inner ?? round);
  const isNumbers = /^[\d\s(),;|-]*$/.test(list);
  const tokens =
    isNumbers && !areTuples
      ? wordsIn(list)
      : (list.match(
          areTuples && isNumbers ? /\([^()]*\)|[^\s;|(),]+(?:,\d+)?/g : /[^\s,;|()]*\([^()]*\)|[^\s,;|()]+/g,
        ) ?? []);
  const entries: TypedEntry[] = [];
  for (const token of tokens.slice(0, tokens.findLastIndex((each) => wordsIn(each).length > 0) + 1)) {
    if (token === '→') continue;
    const [entry, last] = [entryIn(token), entries.at(-1)];
    // A lone letter after a term is more likely a typo than a command.
    const isCommand =
      last !== undefined &&
      entry.numbers.length === 0 &&
      /^\(?\p{L}[^:]*$/u.test(token) &&
      (last.command !== '' || /[=←(]/.test(token));
    if (isCommand)
      entries.splice(-1, 1, { ...last, found: `${last.found} ${token}`, isBare: false, command: last.command + token });
    else entries.push(entry);
  }
  return entries;
}

const termLabel = /(?:\bt|\bterm|任期)[ =:]?(\d+)\b/i;
const indexLabel = /(?:\bi(?=\d)|\bidx|\bindex|索引)[ =:]?(\d+)\b/i;

function entryIn(token: string): TypedEntry {
  const found = token.replace(/^\((.*)\)$/, '$1').trim();
  const [term, index] = [termLabel.exec(found)?.[1], indexLabel.exec(found)?.[1]];
  const rest = found
    .replace(termLabel, '')
    .replace(indexLabel, '')
    .replace(/^[\s,:/@]+/, '');
  const [taken = '', first, second] =
    /^(\d+)(?:(?:[\s,:/@(]+|\.)(\d+))?(?:[\s,:/@()]+|$|(?=[a-zA-Z]$))/.exec(rest) ?? [];
  const isLabelled = term !== undefined || index !== undefined;
  const numbers = isLabelled ? [index ?? first, term ?? first] : [first, second];
  const command = rest.slice(taken.length);
  // More entries in the same brackets would pass for a command.
  const isEntry = (term ?? first) !== undefined && !/^\d+\D|[ ,]\d+:/.test(command) && !termLabel.test(command);
  return {
    found,
    numbers: isEntry ? numbers.flatMap((number) => (number === undefined ? [] : Number(number))) : [],
    isLabelled,
    isBare: /^\d+$/.test(found),
    command: command.replace(/[\s,()]/g, ''),
  };
}
