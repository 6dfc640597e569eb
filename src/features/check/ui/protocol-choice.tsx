import type { JSX } from 'react';
import { protocolName } from '../../../engine/findings/words';
import { useWords } from '../../../engine/i18n/use-words';
import type { ProtocolEntry } from '../../../engine/kernel/entry';
import { useMeasures } from '../../../ui/layout/measures';

interface ProtocolChoiceProps {
  readonly entries: readonly ProtocolEntry[];
  readonly chosen: string;
  /** The counterexample of a rule needs the line that the buttons would take. */
  readonly isList?: boolean;
  choose(protocol: string): void;
}

/** A button for each protocol. On a phone they would need three lines, so it has a list. */
export function ProtocolChoice({ entries, chosen, isList, choose }: ProtocolChoiceProps): JSX.Element {
  const t = useWords();
  const { kind } = useMeasures(false);
  const list = { className: 'checker-protocols', 'aria-label': t('check.table.protocol') };
  const names = entries.map((entry) => [entry.protocol.id, t(protocolName(entry))] as const);
  return isList || kind === 'phone' ? (
    <select {...list} value={chosen} onChange={({ target }) => choose(target.value)}>
      {names.map(([id, name]) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </select>
  ) : (
    <fieldset {...list}>
      {names.map(([id, name]) => (
        <button key={id} type="button" aria-pressed={id === chosen} onClick={() => choose(id)}>
          {name}
        </button>
      ))}
    </fieldset>
  );
}
