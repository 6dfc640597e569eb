import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { useOpenDialog } from '../../state/page/use-page';

/** Opens "Edit the start". */
export function EditStart({ isShort = false }: { readonly isShort?: boolean }): JSX.Element {
  const t = useWords();
  const openDialog = useOpenDialog();
  return (
    <button
      type="button"
      className="edit-start"
      aria-label={t('story.editStart')}
      data-testid="edit-start"
      onClick={() => openDialog('builder')}
    >
      {t(isShort ? 'story.edit' : 'story.editStart')}
    </button>
  );
}
