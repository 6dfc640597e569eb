import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Report } from '../model/report';
import { Evidence, shown } from './sentences';

/** The fatal lines, errors and repeated warnings that no diagnosis explains. Their text is visible without a click. */
export function Alarms({ alarms, quotes }: Pick<Report, 'alarms' | 'quotes'>): JSX.Element {
  const t = useWords();
  return (
    <ul data-testid="alarms">
      {alarms.map(({ kind, says, because, message, cause, proof }) => (
        <li key={proof.lines[0]} data-level={kind}>
          <strong>{t(says)}</strong> {because && t(because)}
          <pre>{[message, ...(cause === null ? [] : [cause])].map(shown).join('\n')}</pre>
          <Evidence proof={proof} quotes={quotes} />
        </li>
      ))}
    </ul>
  );
}
