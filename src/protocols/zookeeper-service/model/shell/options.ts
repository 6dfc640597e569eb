import type { ReadWords } from '../../../../engine/kernel/read-result';
import { fail, type Words } from '../../../shared/words';

/** A word with its position in the command. */
export interface Placed {
  readonly text: string;
  readonly at: number;
}

/** Reads the arguments of one command. After the first mistake, each method returns a harmless value. */
export interface Arguments {
  has(flag: string): boolean;
  /** The value of an option, such as the 3 of `-v 3`. */
  option(name: string): Placed | null;
  /** The next plain word, or null if there is none. */
  next(): Placed | null;
  /** The next plain word. If there is none, that is a mistake. */
  need(expected: string): Placed;
  rest(): readonly Placed[];
  /** Converts a word. If `convert` returns null, that is a mistake. */
  as<T>(word: Placed, convert: (text: string) => T | null, expected: string): T | null;
  wrong(at: number, expected: string): void;
  /** What zkCli prints about the arguments, before it runs the command anyway. */
  readonly warnings: string[];
}

/**
 * Reads a command with the options in `form`, such as `-s -v:`. A colon means that the option has a value. As in zkCli, options can
 * stand anywhere.
 */
export function readWith<T>(words: Words, form: string, read: (given: Arguments) => T): ReadWords<T> {
  const known = form.split(' ');
  const options = new Map<string, Placed>();
  const plain: Placed[] = [];
  let failure: ReturnType<typeof fail> | null = null;
  const wrong = (at: number, expected: string): void => {
    failure ??= fail(at, expected);
  };
  for (let at = 1; at < words.length; at++) {
    const text = words[at] ?? '';
    if (known.includes(`${text}:`)) {
      if (at + 1 === words.length) wrong(at + 1, `zookeeper.scenario.optionValue ${text}`);
      options.set(text, { text: words[++at] ?? '', at });
    } else if (text !== '' && known.includes(text)) options.set(text, { text, at });
    // Data can begin with a minus, but it never comes first.
    else if (/^-[a-z]/i.test(text) && plain.length === 0)
      wrong(
        at,
        form === '' ? 'zookeeper.scenario.path' : `scenario.oneOf ${form.replaceAll(':', '').replaceAll(' ', ', ')}`,
      );
    else plain.push({ text, at });
  }
  const value = read({
    wrong,
    warnings: [],
    has: (flag) => options.has(flag),
    option: (name) => options.get(name) ?? null,
    next: () => plain.shift() ?? null,
    rest: () => plain.splice(0),
    need(expected) {
      if (plain.length === 0) wrong(words.length, expected);
      return plain.shift() ?? { text: '', at: words.length };
    },
    as({ text, at }, convert, expected) {
      const converted = convert(text);
      if (converted === null) wrong(at, expected);
      return converted;
    },
  });
  if (plain[0] !== undefined) wrong(plain[0].at, 'scenario.endOfLine');
  return failure ?? { ok: true, value };
}
