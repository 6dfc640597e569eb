import type { Translate } from '../i18n/translator';

/** The protocol whose texts to use. Pass its portrait, not its id: several protocols can share a catalogue. */
export interface Speaker {
  readonly catalogue: string;
}

/** The name of something of a protocol's own, such as `timer.tick`: from its catalogue, else `usual` or as the protocol writes it. */
export function ownName(t: Translate, { catalogue }: Speaker, key: string, usual?: string, values = {}): string {
  // A timer can exist once for each peer, as in `timer.learnerTimeout.3`.
  const [kind, name = '', peer = ''] = key.split('.');
  return t({ id: `${catalogue}.${kind}.${name}`, values: { peer, ...values }, defaultText: usual ?? name });
}

export const milestoneName = (t: Translate, { catalogue }: Speaker, milestone: string): string =>
  t(`${catalogue}.milestone.${milestone}.name`);
