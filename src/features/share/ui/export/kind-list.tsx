import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { Button } from '../../../../ui/controls';
import { type ExportKind, isPicture, type KindGroup, kindGroups } from './kinds';
import type { Use } from './use-export';

interface KindListProps {
  readonly group: KindGroup;
  readonly isBusy: boolean;
  make(kind: ExportKind, use: Use): void;
}

/** The export formats of a group, each with a line on its use. */
export function KindList({ group, isBusy, make }: KindListProps): JSX.Element {
  const t = useWords();
  const button = (kind: ExportKind, use: Use): JSX.Element => (
    <Button
      className={kind === 'handout' ? 'primary' : ''}
      data-testid={use === 'download' ? `export-${kind}` : `export-copy-${kind}`}
      aria-label={t(`export.${use}Of`, { what: t(`export.${kind}`) })}
      // Not `disabled`: the button must keep the focus during the export.
      aria-disabled={isBusy}
      onClick={() => make(kind, use)}
    >
      {t(`export.${use}`)}
    </Button>
  );
  return (
    <section aria-labelledby={`export-group-${group}`}>
      <h3 id={`export-group-${group}`}>{t(`export.group.${group}`)}</h3>
      <ul>
        {kindGroups[group].map((kind) => (
          <li key={kind} className="export-choice field-row">
            <div className="is-wide">
              <h4>{t(`export.${kind}`)}</h4>
              <p className="hint">{t(`export.${kind}.explanation`)}</p>
            </div>
            {!isPicture(kind) && button(kind, 'copy')}
            {button(kind, 'download')}
          </li>
        ))}
      </ul>
    </section>
  );
}
