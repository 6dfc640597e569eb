import type { Expectation, VerbHelp } from '../../engine/contract/dialect';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { ReadWords } from '../../engine/kernel/read-result';
import type { Trace } from '../../engine/kernel/trace';
import type { Setup } from '../../engine/kernel/world';

// How the dialects read commands, word by word.

export type Words = readonly string[];

export const fail = (word: number, expected: string) => ({ ok: false, word, expected }) as const;

/** The one of these names that a word means. Case does not matter. */
export const meant = (names: readonly string[], word = ''): string | undefined =>
  names.find((name) => name.toLowerCase() === word.toLowerCase());

/** The process that a word names. */
export const processCalled = <P extends ProtocolTypes>({ processes }: Setup<P>, word = '') =>
  processes.find(({ name }) => name.toLowerCase() === word.toLowerCase());

/** Accepts what was read if at most `length` words are there. */
export const atEnd = <T>(words: Words, length: number, read: ReadWords<T>): ReadWords<T> =>
  read.ok && words.length > length ? fail(length, 'scenario.endOfLine') : read;

export const readNumber = <T>(
  word: string | undefined,
  position: number,
  read: (number: number) => ReadWords<T>,
): ReadWords<T> =>
  /^\d{1,9}$/.test(word ?? '') ? read(Number(word)) : fail(position, 'scenario.numberIn 0..999999999');

/** An expectation that compares one value of the run with the wanted one. Both are words of the scenario language. */
export const same = <P extends ProtocolTypes>(
  wanted: string,
  find: (trace: Trace<P>) => string,
): ReadWords<Expectation<P>> => ({
  ok: true,
  value: {
    check: (trace) => {
      const found = find(trace);
      return { holds: found === wanted, found };
    },
  },
});

/** Describes commands. The catalogue has a text for each. */
export const helpIn =
  (catalogue: string) =>
  (form: string, example: string, help: string, by?: string): VerbHelp => ({
    ...{ form, example, help: `${catalogue}.scenario.help.${help}`, by },
  });
