import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type ViewName, viewFacts } from '../../engine/story/view-facts';
import { chooseView } from '../../state/page/chosen-view';
import { useIsViewFull } from '../../state/page/full-view';
import { usePlayer } from '../../state/player/use-player';
import { Tabs } from '../controls';
import { FillButton, keepFocus } from '../views/fill-button';
import { Sign } from '../views/time/time-buttons';
import { useShownView } from './shown-view';
import { offeredViews } from './views';

interface ViewTabsProps {
  readonly view: ViewName | null;
  readonly paneId: string;
  /** Whether the band is a sheet. */
  readonly canClose: boolean;
}

/** A tab for each view that the protocol has, and the button that lets it fill the screen. */
export function ViewTabs({ view, paneId, canClose }: ViewTabsProps): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const names = offeredViews(entry);
  const shown = useShownView();
  const isFull = useIsViewFull();
  return (
    <div className="band-tabs">
      <Tabs
        label={t('story.views')}
        value={view}
        values={names}
        panelId={paneId}
        say={(name) => t(`story.view.${name}`)}
        choose={(name) => chooseView(name, entry)}
        propsOf={(name) => ({
          'aria-keyshortcuts': viewFacts[name].key,
          'data-testid': `view-${name}`,
          onMouseDown: keepFocus,
        })}
      />
      {view !== null && <FillButton />}
      {canClose && !isFull && (
        <button
          type="button"
          className="band-handle"
          aria-label={t('story.views')}
          aria-expanded={view !== null}
          onClick={() => chooseView(view === null ? shown : null, entry)}
        >
          <Sign outline={view === null ? 'M5 15l7-7 7 7' : 'M5 9l7 7 7-7'} />
        </button>
      )}
    </div>
  );
}
