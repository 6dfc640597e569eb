import type { JSX, KeyboardEvent } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type ViewName, viewNames } from '../../engine/story/view-names';
import { chooseView } from '../../state/page/chosen-view';
import { usePlayer } from '../../state/player/use-player';
import { Sign } from '../views/time/time-buttons';
import { offeredViews } from './views';

interface ViewTabsProps {
  readonly view: ViewName | null;
  readonly paneId: string;
  /** Whether the band is a sheet. */
  readonly canClose: boolean;
}

const moves: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** A tab for each view that the protocol has. */
export function ViewTabs({ view, paneId, canClose }: ViewTabsProps): JSX.Element {
  const t = useWords();
  const names = offeredViews(usePlayer(({ entry }) => entry));
  const [first = 'time'] = names;
  const move = (event: KeyboardEvent): void => {
    const by = moves[event.key];
    if (by === undefined || event.shiftKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    const next = (names.indexOf(view ?? first) + by + names.length) % names.length;
    chooseView(names[next] ?? first);
    event.currentTarget.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div className="band-tabs">
      <div role="tablist" aria-label={t('story.views')} onKeyDown={move}>
        {names.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            aria-selected={name === view}
            aria-controls={name === view ? paneId : undefined}
            aria-keyshortcuts={String(viewNames.indexOf(name) + 1)}
            tabIndex={name === (view ?? first) ? 0 : -1}
            data-testid={`view-${name}`}
            // A click does not take the focus, so the arrow keys still move through the run.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => chooseView(name)}
          >
            {t(`story.view.${name}`)}
          </button>
        ))}
      </div>
      {canClose && (
        <button
          type="button"
          className="band-handle"
          aria-label={t('story.views')}
          aria-expanded={view !== null}
          onClick={() => chooseView(view === null ? first : null)}
        >
          <Sign outline={view === null ? 'M5 15l7-7 7 7' : 'M5 9l7 7 7-7'} />
        </button>
      )}
    </div>
  );
}
