import type { JSX } from 'react';
import { useStore } from 'zustand';
import { useWords } from '../../engine/i18n/use-words';
import { unreadLink } from '../../state/page/unread-link';
import { isAnyUnsaved, unsaved } from '../../state/player/unsaved';
import { Button, Notice } from '../../ui/controls';
import { updates } from './updates';
import './update-bar.css';

/** Offers a newer version of the page. It never reloads the page without asking, because that would interrupt a lesson. */
export function UpdateBar(): JSX.Element {
  const t = useWords();
  const update = useStore(updates, (state) => state.update);
  const isUnsaved = useStore(unsaved, isAnyUnsaved);
  const readyId = useStore(unreadLink, (link) => (link === null ? 'update.ready' : 'update.forLink'));
  return (
    <div role="status">
      {update === null ? null : (
        <Notice className="update-bar" data-testid="update">
          <p>{t(isUnsaved ? 'update.unsaved' : readyId)}</p>
          <Button kind="primary" data-testid="update-take" onClick={update.take}>
            {t('update.take')}
          </Button>
          <Button data-testid="update-later" onClick={() => updates.setState({ update: null })}>
            {t('update.later')}
          </Button>
        </Notice>
      )}
    </div>
  );
}
