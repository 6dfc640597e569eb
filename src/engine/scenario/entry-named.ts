import type { ProtocolEntry } from '../contract/entry';
import type { ProtocolTypes } from '../kernel/protocol';
import { meantAscii } from '../text/typed-signs';

const keyOf = (name: string): string => meantAscii(name).toLowerCase().replace(/[ _-]/g, '');

/** Finds a protocol by its id or an alias. Case, spaces and hyphens do not matter: `Multi Paxos` and `2PC` are fine. */
export const entryNamed = <P extends ProtocolTypes>(
  entries: readonly ProtocolEntry<P>[],
  name: string,
): ProtocolEntry<P> | undefined =>
  entries.find(({ protocol, aliases = [] }) => [protocol.id, ...aliases].map(keyOf).includes(keyOf(name)));
