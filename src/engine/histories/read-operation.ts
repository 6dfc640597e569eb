import type { Facts } from '../kernel/protocol';
import { type LineWords, type Word, wholeSpan } from './line-words';
import { type Call, isSameWord, type Operation } from './operation';
import { unquoted } from './quotes';
import { withoutPunctuation } from './typed-values';

/** The position of the wrong word in its line, and the text `history.expected.ID`. */
export type Mistake = { readonly at: number; readonly id: string; readonly values?: Facts };

/** The operation of a line if no word is split. Its values still have their quotes and punctuation. */
export function readUnsplit(words: LineWords, line: number): Operation | Mistake {
  const usual = readOperation(words.usual, line);
  if (!('at' in usual)) return usual;
  const literal = readOperation(words.literal(), line);
  return 'at' in literal ? usual : literal;
}

/** `write x=1 ok` could write “ok” to the key “x=1”, but hardly means that. */
export const isUnambiguous = (read: Operation | Mistake): read is Operation =>
  !('at' in read) && !isSameWord(withoutPunctuation(read.value ?? ''), 'ok');

/** The operation of a line such as `write x=1`, or null. `keys` has those of the unambiguous lines, in lower case. */
export function readSplit(words: LineWords, line: number, keys: ReadonlySet<string>): Operation | null {
  const split = readOperation(words.split(), line);
  if ('at' in split) return null;
  const [whole, key] = [unquoted(words.usual[3]?.text ?? '').toLowerCase(), split.key.toLowerCase()];
  if (whole === key) return split;
  // Many real keys have a colon, as in `user:1`.
  return keys.has(whole) || (/^:[^=]/.test(whole.slice(key.length)) && !keys.has(key)) ? null : split;
}

const types: ReadonlyMap<string, Call['type']> = new Map([
  ['read', 'read'],
  ['get', 'read'],
  ['write', 'write'],
  ['set', 'write'],
  ['put', 'write'],
  ['append', 'append'],
  ['cas', 'cas'],
]);

function readOperation(words: readonly Word[], line: number): Operation | Mistake {
  const [client = '', times = '', verb = '', key, ...rest] = words.map(({ text }) => text);
  const [, start, end] = wholeSpan.exec(times) ?? [];
  if (start === undefined) return wholeSpan.test(client) ? { at: 0, id: 'client' } : { at: 1, id: 'span' };
  const [from, to] = [Number(start), end === undefined ? null : Number(end)];
  if (to !== null && to < from) return { at: 1, id: 'laterEnd' };
  const type = types.get(verb.toLowerCase());
  if (type === undefined) return { at: 2, id: 'operation' };
  if (key === undefined || key === '?') return { at: 3, id: 'key' };
  const call = readCall(type, rest, to !== null);
  return 'at' in call
    ? { ...call, at: 4 + call.at }
    : { ...call, line, client: client.replace(/(.)[:,]$/, '$1'), key: unquoted(key), from, to };
}

const argumentCounts: Readonly<Record<Call['type'], number>> = { read: 0, write: 1, append: 1, cas: 2 };

function readCall(type: Call['type'], words: readonly string[], isAnswered: boolean): Call | Mistake {
  const count = argumentCounts[type];
  for (let at = 0; at < count; at++) if ((words[at] ?? '?') === '?') return { at, id: 'value' };
  const [first = '', second = ''] = words;
  const [answer, ...more] = words.slice(count).map((word) => withoutPunctuation(word).toLowerCase());
  // The user has probably forgotten the end. Ignoring the answer could turn a No into a Yes.
  if (!isAnswered && answer !== undefined) return { at: count, id: 'noAnswer' };
  if (more.length > (type === 'read' && more[0] === 'ok' ? 1 : 0)) return { at: count + 1, id: 'end' };
  if (type === 'read') {
    if (isAnswered && answer === undefined) return { at: 0, id: 'result' };
    return { type, value: isAnswered && answer !== '?' ? first : null };
  }
  if (type !== 'cas') return (answer ?? 'ok') === 'ok' ? { type, value: first } : { at: count, id: 'end' };
  const hasFailed = answer === 'failed' || answer === 'fail';
  if (isAnswered && !hasFailed && answer !== 'ok') return { at: count, id: 'outcome' };
  return { type, expected: first, value: second, hasFailed };
}
