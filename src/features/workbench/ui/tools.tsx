import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import type { DialogId } from '../../../state/page/contract';
import { useOpenDialog } from '../../../state/page/use-page';
import { Button } from '../../../ui/controls';

const dialogs: readonly DialogId[] = ['beside', 'keys'];

/** The dialogs that the story offers only in its search. */
export function Tools(): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  return (
    <nav className="bench-tools" aria-label={t('workbench.tools')}>
      {dialogs.map((dialog) => (
        <Button key={dialog} kind="quiet" data-testid={`open-${dialog}`} onClick={() => openDialog(dialog)}>
          {t(`workbench.tool.${dialog}`)}
        </Button>
      ))}
    </nav>
  );
}
