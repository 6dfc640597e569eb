import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { Translate } from '../../../engine/i18n/translator';
import { entryNamed } from '../../../engine/scenario/entry-named';

/** A question about ZooKeeper is also about ZooKeeper with clients. So an extension goes by the name of the protocol that it extends. */
export const protocolName = ({ portrait, protocol, replaces }: ProtocolEntry, t: Translate): string =>
  t(`${portrait.catalogue}.name.${replaces?.protocol ?? protocol.id}`);

/** The name of the protocol of a setup. The list is empty if this build lacks that protocol. */
export function protocolsOf(
  { protocol }: Readonly<Record<string, unknown>>,
  entries: readonly ProtocolEntry[],
  t: Translate,
): readonly string[] {
  const entry = protocol === undefined ? entries[0] : entryNamed(entries, String(protocol));
  return entry === undefined ? [] : [protocolName(entry, t)];
}
