import { halfWidth } from '../../../../engine/text/typed-signs';

/** A four-letter word as run books send it. */
export interface PipedWord {
  readonly word: string;
  readonly port: number;
  readonly filters: readonly Filter[];
  /** The first part of the pipe that the console cannot run. */
  readonly unknown: string | undefined;
}

type Lines = readonly string[];
export type Filter = (lines: Lines) => Lines;

/** Reads `echo "ruok" | nc -w 2 zk1 2181 | grep ok` and `nc zk1 2181 <<< ruok`. Null for any other line. */
export function readPipedWord(line: string): PipedWord | null {
  const parts = partsOf(halfWidth(line).replace(/[“”]/g, '"').replace(/[‘’]/g, "'"));
  const isEcho = ['echo', 'printf'].includes(parts[0]?.[0] ?? '');
  const [sender = [], ...rest] = parts.slice(isEcho ? 1 : 0);
  const here = sender.indexOf('<<<');
  const text = isEcho ? parts[0]?.at(-1) : here < 0 ? undefined : sender[here + 1];
  const [, word] = /^(\w+)(?:\\r)?(?:\\n)?$/.exec(text ?? '') ?? [];
  const program = sender.findIndex((each) => /(?:^|\/)(?:nc|ncat|netcat|telnet)$/.test(each));
  // The port follows the host. Other numbers are values of options.
  const port = sender.findLast(
    (each, i) => i > program + 1 && /^\d+$/.test(each) && !/^-[iqw]$/.test(sender[i - 1] ?? ''),
  );
  if (word === undefined || program < 0 || (program > 0 && !isEcho) || port === undefined) return null;
  const filters = rest.map(filterFor);
  return {
    word,
    port: Number(port),
    filters: filters.filter((filter) => filter !== null),
    unknown: rest[filters.indexOf(null)]?.join(' '),
  };
}

/** The words of each program of the first pipe in a line, without quotes and redirections. */
function partsOf(line: string): readonly Lines[] {
  const tokens = line.match(/"[^"]*"|'[^']*'|<<<|\d?>[>&]?\s?[^\s|;]+|\|\||&&|[|;]|[^\s|;]+/g) ?? [];
  const parts: string[][] = [[]];
  for (const [i, token] of tokens.entries()) {
    // `; echo` only adds the missing line end. The console cannot run any other second command.
    if (token === ';' && tokens.slice(i + 1).some((each) => each !== 'echo')) return [];
    if (/^(?:#|;|&&|\|\|)/.test(token)) break;
    if (token === '|') parts.push([]);
    else if (!/^\d?>/.test(token)) parts.at(-1)?.push(token.replace(/^(["'])(.*)\1$/, '$2'));
  }
  return parts;
}

function filterFor([program, ...words]: Lines): Filter | null {
  const [, digits] = /^(?:(?:-n ?|-)(\d+))?$/.exec(words.join(' ')) ?? [];
  const count = words.length === 0 ? 10 : Number(digits);
  if (program === 'head' && count >= 0) return (lines) => lines.slice(0, count);
  if (program === 'tail' && count >= 0) return (lines) => lines.slice(Math.max(0, lines.length - count));
  if (program === 'wc' && words.join() === '-l') return (lines) => [String(lines.length)];
  if (program === 'egrep') return grep(['-E', ...words]);
  return program === 'grep' ? grep(words) : null;
}

/** With more repetitions, a pattern could take minutes. */
const mostRepetitions = 3;

function grep(words: Lines): Filter | null {
  const flags = words
    .flatMap((word) => (word.startsWith('-') && !word.startsWith('--color') ? word.slice(1) : []))
    .join('');
  const patterns = words.filter((word) => !word.startsWith('-'));
  if (!/^[ivEecwq]*$/.test(flags) || patterns.length === 0 || (patterns.length > 1 && !flags.includes('e')))
    return null;
  // Without -E, these signs are special only after a backslash.
  const extended = (pattern: string): string =>
    pattern.replace(/(\\?)([|(){}+?])/g, (_, slash: string, sign: string) => (slash ? sign : `\\${sign}`));
  const source = patterns.map((pattern) => (flags.includes('E') ? pattern : extended(pattern))).join('|');
  if (/\)[*+{]|\[:/.test(source) || source.split(/[*+?{(]/).length > mostRepetitions + 1) return null;
  const pattern = compiled(flags.includes('w') ? `\\b(?:${source})\\b` : source, flags.includes('i') ? 'i' : '');
  if (pattern === null) return null;
  return (lines) => {
    const found = lines.filter((line) => pattern.test(line) !== flags.includes('v'));
    return flags.includes('q') ? [] : flags.includes('c') ? [String(found.length)] : found;
  };
}

function compiled(source: string, flags: string): RegExp | null {
  try {
    return new RegExp(source, flags);
  } catch {
    return null;
  }
}
