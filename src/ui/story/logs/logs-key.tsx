import type { JSX, ReactNode } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { Sheet } from './sheet';

interface LogsKeyProps {
  readonly sheet: Sheet;
  readonly isWide: boolean;
  readonly children: ReactNode;
}

/** What the looks of a block mean. A screen reader hears that in each block. */
export function LogsKey({ sheet, isWide, children }: LogsKeyProps): JSX.Element {
  const t = useWords();
  const committed = t(sheet.committedName);
  return (
    <p className="logs-key">
      {children}
      {(['committed', 'disk', 'memory'] as const).map((look) => (
        <span key={look} data-look={look} aria-hidden="true">
          {look === 'committed' ? committed : t(`logs.${isWide ? 'is' : 'short'}.${look}`, { committed })}
        </span>
      ))}
    </p>
  );
}
