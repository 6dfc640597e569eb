import type { JSX } from 'react';
import type { ProtocolEntry } from '../../../engine/contract/entry';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import { Field, Select } from '../../../ui/controls';

interface ProtocolChoiceProps {
  readonly entries: readonly ProtocolEntry[];
  readonly chosen: string;
  readonly isInline?: boolean;
  choose(protocol: string): void;
}

export function ProtocolChoice({ entries, chosen, isInline = false, choose }: ProtocolChoiceProps): JSX.Element {
  const t = useWords();
  const names = new Map(entries.map((entry) => [entry.protocol.id, t(protocolName(entry))]));
  return (
    <Field label={t('check.table.protocol')} isInline={isInline}>
      <Select
        data-testid="check-protocol"
        value={chosen}
        values={[...names.keys()]}
        say={(id) => names.get(id) ?? id}
        choose={choose}
      />
    </Field>
  );
}
