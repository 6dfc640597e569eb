import type { JSX } from 'react';
import type { Variables } from '../../../engine/contract/algorithm';
import { useWords } from '../../../engine/i18n/use-words';
import './variable-list.css';

interface VariableListProps {
  readonly variables: Variables;
  /** Whether their process is down. */
  readonly isOnDisk: boolean;
}

export function VariableList({ variables, isOnDisk }: VariableListProps): JSX.Element {
  const t = useWords();
  return (
    <div className="card-variables" data-testid="card-variables">
      {isOnDisk && <strong>{t('menu.onDisk')}</strong>}
      <dl>
        {Object.entries(variables).map(([name, value]) => (
          <div key={name}>
            <dt lang="en">{name}</dt> <dd>{typeof value === 'object' ? t(value) : value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
