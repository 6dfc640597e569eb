import type { JSX } from 'react';
import { useWords } from '../../../engine/i18n/use-words';
import { checkDialogs, checkRoute } from '../../../state/page/checking';
import { presenting, usePresenting } from '../../../state/page/talk/presenting';
import type { Walk } from '../../../state/page/talk/walk';
import { usePageStore } from '../../../state/page/use-page';
import { canUndo } from '../../../state/player/acts/history';
import { isByHandNow } from '../../../state/player/run/by-hand';
import { usePlayer } from '../../../state/player/use-player';
import { HandSwitch } from '../../../ui/actions/by-hand/hand-switch';
import { Button } from '../../../ui/controls';
import { useWayBack } from '../../../ui/hooks/use-way-back';
import { useIsOver } from '../../../ui/layout/use-story';
import { perform } from './use-presenter-keys';

interface PresenterBarProps {
  readonly walk: Walk;
  readonly openNotes: () => void;
}

/** Buttons for speakers without a clicker. They appear when the pointer is in the corner, or with the focus. */
export function PresenterBar({ walk, openNotes }: PresenterBarProps): JSX.Element {
  const page = usePageStore();
  const t = useWords();
  const isByHand = usePlayer(isByHandNow);
  const isOver = useIsOver() && !isByHand;
  const hasChanged = usePlayer(canUndo);
  const isPointing = usePresenting((now) => now.isPointing);
  const { navigate, openDialog } = page.getState();
  const overview = useWayBack() ?? { labelId: 'story.checker', go: () => navigate(checkRoute(checkDialogs.cluster)) };
  const blur = (): void => (document.activeElement as HTMLElement | null)?.blur();
  const open = (show: () => void): void => {
    // Otherwise the dialog would return the focus to the bar, and the bar would stay open.
    blur();
    show();
  };
  const button = (id: string, onClick: () => void, isDone = false): JSX.Element => (
    <Button
      kind={id === 'leave' ? 'plain' : 'quiet'}
      data-testid={`presenter-${id}`}
      aria-pressed={id === 'laser' ? isPointing : undefined}
      disabled={isDone}
      title={t(isDone ? 'story.over' : `presenter.${id}.hint`)}
      onClick={onClick}
    >
      {t(`presenter.${id}`)}
    </Button>
  );
  return (
    // A click leaves the focus on the button, and the bar would stay open.
    <footer className="presenter-bar" onPointerUp={() => requestAnimationFrame(blur)}>
      <Button kind="quiet" onClick={() => open(overview.go)}>
        {t(overview.labelId)}
      </Button>
      {button('previous', walk.back)}
      {button('next', walk.on, isOver)}
      {hasChanged ? button('undo', () => perform('undo', walk, page)) : null}
      <HandSwitch />
      {button('laser', () => presenting.setPointing(!isPointing))}
      {button('blank', () => perform('blank', walk, page))}
      {button('notes', openNotes)}
      {button('beside', () => open(() => openDialog('beside')))}
      {button('share', () => open(() => openDialog('share')))}
      {document.fullscreenEnabled ? button('fullscreen', toggleFullscreen) : null}
      {button('leave', presenting.leave)}
    </footer>
  );
}

/** The browser may refuse, for example inside a frame. Then nothing changes. */
export function toggleFullscreen(): void {
  const done =
    document.fullscreenElement === null ? document.documentElement.requestFullscreen() : document.exitFullscreen();
  done.catch(() => undefined);
}
