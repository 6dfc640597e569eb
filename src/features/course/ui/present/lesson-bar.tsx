import type { JSX } from 'react';
import { useWords } from '../../../../engine/i18n/use-words';
import { presenting } from '../../../../state/page/talk/presenting';
import type { Walk } from '../../../../state/page/talk/walk';
import { usePageStore } from '../../../../state/page/use-page';
import { HandSwitch } from '../../../../ui/actions/by-hand/hand-switch';
import { Button } from '../../../../ui/controls';
import { toggleFullscreen } from '../../../present/ui/presenter-bar';
import { perform } from '../../../present/ui/use-presenter-keys';

/** A button for the speaker, with its key. */
export interface Tool {
  readonly key: string;
  readonly label: string;
  use(): void;
}

interface LessonBarProps {
  readonly walk: Walk;
  readonly tools: readonly Tool[];
  openNotes(): void;
}

/** Buttons for speakers without a clicker. */
export function LessonBar({ walk, tools, openNotes }: LessonBarProps): JSX.Element {
  const t = useWords();
  const page = usePageStore();
  const buttons = {
    previous: walk.back,
    next: walk.on,
    blank: () => perform('blank', walk, page),
    notes: openNotes,
    ...(document.fullscreenEnabled && { fullscreen: toggleFullscreen }),
    leave: presenting.leave,
  };
  return (
    <footer className="presenter-bar">
      {tools.map(({ key, label, use }) => (
        <Button key={key} kind="quiet" aria-keyshortcuts={key} onClick={use}>
          {label}
        </Button>
      ))}
      <HandSwitch />
      {Object.entries(buttons).map(([id, onClick]) => (
        <Button key={id} kind={id === 'leave' ? 'plain' : 'quiet'} data-testid={`presenter-${id}`} onClick={onClick}>
          {t(`presenter.${id}`)}
        </Button>
      ))}
    </footer>
  );
}
