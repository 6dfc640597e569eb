import type { ProtocolEntry } from '../contract/entry';
import type { Translate } from '../i18n/translator';
import type { ProtocolTypes } from '../kernel/protocol';
import type { Trace } from '../kernel/trace';

export interface Named {
  readonly name: string;
  readonly variant: string;
}

export function protocolNameIn(
  { portrait, protocol }: ProtocolEntry,
  { setup }: Trace<ProtocolTypes>,
  t: Translate,
): Named {
  const variant = portrait.variant(setup);
  return {
    name: t(variant?.name ?? `${portrait.catalogue}.name.${protocol.id}`),
    variant: variant === null ? '' : t(variant),
  };
}
