import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { useOpenDialog } from '../../state/page/use-page';
import { Button } from '../controls';

/** Opens "Edit the start" on a projector, which has no header. */
export function EditStart(): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  return (
    <Button
      kind="quiet"
      className="edit-start"
      aria-label={t('story.editStart')}
      data-testid="edit-start"
      onClick={() => openDialog('builder')}
    >
      {t('story.edit')}
    </Button>
  );
}
