import type { NamedEntry } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { type Command, type Write, writeIn } from '../../model/commands';
import type { Position } from '../../model/log';
import type { RaftRequest } from '../../model/state';
import { writeRequest } from '../dialect/request-words';

/** The longest request in a claim, and the longest write. That one needs room for its index. */
const longest = { request: 12, write: 10 };
export const shortened = (text: string, most = longest.request): string =>
  text.length > most ? `${text.slice(0, most - 1)}…` : text;

/** Without its number, which the reason says. */
export const shortRequest = (request: RaftRequest): string => shortened(writeRequest(writeIn(request) ?? request));

export const writeText = (write: Write): string =>
  write.type === 'set' ? `${write.key} = ${write.value}` : `${write.key} + 1`;

/** A long key must leave room for the value, because two writes of one key differ only there. */
const withShortKey = (write: Write): Write =>
  write.type === 'set'
    ? { ...write, key: shortened(write.key, Math.max(3, longest.write - 3 - write.value.length)) }
    : write;

/** Claims and tallies name a write by its value, and any other entry by its term, like the boxes. */
export function entryName(command: Command | RaftRequest | undefined, term: number): Facts {
  const write = writeIn(command);
  const entry = write === null ? '' : shortened(writeText(withShortKey(write)), longest.write);
  return { kind: write !== null ? 'set' : command?.type === 'members' ? 'members' : 'other', entry, term };
}

/** An entry in the log of one server, for the picture to ring. */
export const entryOn = (process: ProcessId, { index, term }: Position): NamedEntry => ({
  process,
  slot: index - 1,
  era: term,
});
