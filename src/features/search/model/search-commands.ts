import { commandFindables } from './command-findables';
import type { Result } from './findable';
import type { Reader } from './library';
import { search } from './search';
import { countOf, indexOf } from './search-index';
import { isIgnored } from './vocabulary';
import { tokensIn } from './words';

/** Finds only commands, and needs no large index. A browser opens a file dialog only soon after a key, so a command must not wait. */
export function searchCommands(reader: Reader): (query: string) => readonly Result[] {
  const index = indexOf(commandFindables(reader));
  // With so few words, `shard` would pass for a typo of `share`.
  const isKnown = (query: string): boolean =>
    tokensIn(query).every(({ word, stem, isHan }) => isHan || isIgnored(word) || countOf(index, stem) > 0);
  return (query) => (isKnown(query) ? search(index, query) : []);
}
