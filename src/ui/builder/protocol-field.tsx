import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import type { BuildOffer } from '../../state/player/cluster-draft';

interface ProtocolFieldProps {
  readonly offers: readonly BuildOffer[];
  readonly chosen: string;
  readonly onChoose: (protocol: string) => void;
}

export function ProtocolField({ offers, chosen, onChoose }: ProtocolFieldProps): JSX.Element {
  const t = useWords();
  return (
    <label className="draft-protocol">
      <span>{t('builder.protocol')}</span>
      <select className="field" name="protocol" value={chosen} onChange={({ target }) => onChoose(target.value)}>
        {offers.map(({ entry: { protocol, portrait } }) => (
          <option key={protocol.id} value={protocol.id}>
            {t(`${portrait.catalogue}.name.${protocol.id}`)}
          </option>
        ))}
      </select>
    </label>
  );
}
