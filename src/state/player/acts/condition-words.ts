import type { VerbHelp } from '../../../engine/contract/dialect';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { eventKinds } from '../../../engine/scenario/condition';
import { expectations } from '../../../engine/scenario/verbs';

/** The next possible words of a condition. `before` is in lower case. */
export function conditionWords(
  before: readonly string[],
  names: readonly string[],
  entry: ProtocolEntry,
): readonly string[] {
  const expected = [...expectations, ...entry.dialect.expectations];
  const isPlayer = (word: string | undefined): boolean => names.some((player) => player.toLowerCase() === word);
  const [first, second, ...more] = before;
  if (first === undefined) {
    const plain = ['settled', 'milestone', ...entry.protocol.milestones, 'broken', 'any', 'not', 'time'];
    return unique([...plain, ...names, ...openings(expected)]);
  }
  if (first === 'not') {
    if (second === undefined) return unique([...names, ...openings(expected)]);
    return more.length === 0 && isPlayer(second) ? statesOf(expected) : [];
  }
  if (second !== undefined) return [];
  if (first === 'any') return eventKinds;
  return isPlayer(first) ? unique([...eventKinds, ...statesOf(expected)]) : names;
}

const unique = (words: readonly string[]): readonly string[] => [...new Set(words)];

/** A placeholder, such as `PROCESS`. */
const isBlank = (word: string): boolean => word === word.toUpperCase();

/** The first words of expectations about the whole system: `epoch NUMBER` returns `epoch`. */
const openings = (expected: readonly VerbHelp[]): readonly string[] =>
  expected.map(({ form }) => form.split(' ')[0] ?? '').filter((word) => !isBlank(word));

/** The states in expectations: both words of `PROCESS up | down`, but only `log` of `SERVER log ZXID... | empty`. */
function statesOf(expected: readonly VerbHelp[]): readonly string[] {
  const rests = expected.map(({ form }) => form.split(' ')).filter(([who]) => who !== undefined && isBlank(who));
  const words = rests.flatMap(([, ...rest]) => {
    const choices = rest.join(' ').split(' | ');
    const isListOfWords = choices.every((choice) => !choice.includes(' '));
    return isListOfWords ? choices : rest.slice(0, 1);
  });
  return unique(words.filter((word) => !isBlank(word)));
}
