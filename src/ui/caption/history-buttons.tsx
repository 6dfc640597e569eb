import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { startOver } from '../../state/page/start-over';
import { usePageStore } from '../../state/page/use-page';
import { canUndo } from '../../state/player/acts/history';
import { isChanged } from '../../state/player/branches/branches';
import { isUsersTurn } from '../../state/player/run/by-hand';
import { usePlayer, usePlayerStore } from '../../state/player/use-player';
import { Button } from '../controls';
import { returnsFocus } from '../controls/return-focus';
import { useLayout } from '../layout/use-layout';
import './history-buttons.css';

/** A screen with the buttons for acts shows Undo as long as there is an act to take back. */
export function useHasUndo(): boolean {
  const hasShortcuts = useLayout().history !== null;
  return usePlayer((state) => hasShortcuts && canUndo(state) && (isChanged(state) || isUsersTurn(state)));
}

/** Undo and Start over. Both appear with the first act of the user. */
export function HistoryButtons(): JSX.Element | null {
  const t = useWords();
  const page = usePageStore();
  const player = usePlayerStore();
  const { history, parts } = useLayout();
  const hasUndo = useHasUndo();
  const canStartOver = usePlayer(isChanged);
  if (parts.isAsked) return null;
  const button = (name: string, text: string, act: () => void): JSX.Element => (
    <Button ref={returnsFocus} kind="quiet" className={name} onClick={act} data-testid={name}>
      {text}
    </Button>
  );
  return (
    <div className="story-history">
      {hasUndo && button('undo-choice', t('story.verb.undo.short'), () => player.getState().undo())}
      {canStartOver &&
        history !== 'slider' &&
        history !== 'headline' &&
        button('act-start-over', t('story.startOver'), () => startOver(page))}
    </div>
  );
}
