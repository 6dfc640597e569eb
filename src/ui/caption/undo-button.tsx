import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { canUndo } from '../../state/player/acts/history';
import { isChanged } from '../../state/player/branches/branches';
import { isUsersTurn } from '../../state/player/run/by-hand';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { Button } from '../controls';
import { useLayout } from '../layout/use-layout';

/** A screen with the buttons for acts shows Undo as long as there is an act to take back. */
export function useHasUndo(): boolean {
  const hasShortcuts = useLayout().boxes.shortcuts.height > 0;
  return usePlayer((state) => hasShortcuts && canUndo(state) && (isChanged(state) || isUsersTurn(state)));
}

export function UndoButton(): JSX.Element {
  const t = useWords();
  const player = usePlayerStore();
  return (
    <Button className="story-undo" onClick={() => player.getState().undo()} data-testid="undo-choice">
      {t('story.verb.undo.short')}
    </Button>
  );
}
