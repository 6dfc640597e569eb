import type { Translate } from '../../../engine/i18n/translator';
import type { ProtocolEntry } from '../../../engine/kernel/entry';
import { protocolId } from '../../../engine/scenario/script';

/** A question about ZooKeeper is also about ZooKeeper with clients. So an extension goes by the name of the protocol that it extends. */
export const protocolName = ({ portrait, protocol, replaces }: ProtocolEntry, t: Translate): string =>
  t(`${portrait.catalogue}.name.${replaces?.protocol ?? protocol.id}`);

/** The name of the protocol of a setup. The list is empty if this build lacks that protocol. */
export function protocolsOf(
  { protocol }: Readonly<Record<string, unknown>>,
  entries: readonly ProtocolEntry[],
  t: Translate,
): readonly string[] {
  const entry = entries.find((each) => protocol === undefined || each.protocol.id === protocolId(String(protocol)));
  return entry === undefined ? [] : [protocolName(entry, t)];
}
