import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { Button, type ButtonKind } from '../../../../ui/controls';
import { type ExportKind, isPicture } from './kinds';
import type { Exporter, Use } from './use-export';

interface FormatListProps {
  readonly exporter: Exporter;
  readonly kinds: readonly ExportKind[];
  /** The one that most people want. */
  readonly usual?: ExportKind;
}

/** Formats, each with a line on its use and its buttons. */
export function FormatList({ exporter, kinds, usual }: FormatListProps): JSX.Element {
  const t = useWords();
  const button = (kind: ExportKind, use: Use, look: ButtonKind): JSX.Element => (
    <Button
      kind={look}
      data-testid={use === 'download' ? `export-${kind}` : `export-copy-${kind}`}
      aria-label={t(`export.${use}Of`, { what: t(`export.${kind}`) })}
      // Not `disabled`: the button must keep the focus during the export.
      aria-disabled={exporter.state.type === 'busy'}
      onClick={() => exporter.make(kind, use)}
    >
      {t(`export.${use}`)}
    </Button>
  );
  return (
    <ul>
      {kinds.map((kind) => (
        <li key={kind} className="export-format field-row">
          <div className="is-wide">
            <strong>{t(`export.${kind}`)}</strong>
            <p className="hint">{t(`export.${kind}.explanation`)}</p>
          </div>
          {!isPicture(kind) && button(kind, 'copy', 'quiet')}
          {button(kind, 'download', kind === usual ? 'primary' : 'plain')}
        </li>
      ))}
    </ul>
  );
}
