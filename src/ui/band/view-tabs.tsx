import type { JSX } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type ViewName, viewFacts } from '../../engine/story/view-facts';
import { chooseView } from '../../state/page/chosen-view';
import { useIsViewFull } from '../../state/page/full-view';
import { usePlayer } from '../../state/player/use-player';
import { Tabs } from '../controls';
import type { Layout } from '../layout/layout-of';
import { useLayout } from '../layout/use-layout';
import { FillButton, keepFocus } from '../views/fill-button';
import { Sign } from '../views/time/time-buttons';
import { useShownView } from './shown-view';
import { tabbedViews } from './tabbed-views';
import { offeredViews } from './views';
import { ViewsMenu } from './views-menu';

interface ViewTabsProps {
  readonly view: ViewName | null;
  readonly paneId: string;
}

/** How many tabs Play has room for. Other screens show all. */
function roomForTabs({ kind, handheld }: Layout): number {
  if (handheld === null) return kind === 'laptop' ? 6 : Number.POSITIVE_INFINITY;
  return !handheld.hasTabs ? 0 : handheld.shape === 'tablet' ? 5 : 3;
}

/** The tabs of the views that the protocol has, and a menu for those that do not fit. */
export function ViewTabs({ view, paneId }: ViewTabsProps): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const layout = useLayout();
  const offered = offeredViews(entry);
  const names = tabbedViews(offered, roomForTabs(layout), view);
  const others = offered.filter((name) => !names.includes(name));
  const shown = useShownView();
  const isFull = useIsViewFull();
  if (names.length === 0) return <ViewsMenu names={others} />;
  const isSheet = layout.kind === 'phone' && layout.handheld?.shape !== 'tablet';
  // A laptop has that button in the corner of the view, and a phone in the menu.
  const canFill = isSheet && layout.handheld !== null ? isFull : layout.kind !== 'laptop';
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
      {others.length > 0 && <ViewsMenu names={others} />}
      {view !== null && canFill && <FillButton />}
      {isSheet && !isFull && (view !== null || layout.handheld === null) && (
        <button
          type="button"
          className="band-handle"
          aria-label={t(view === null ? 'story.views' : 'story.views.close')}
          data-testid={view === null ? undefined : 'close-view'}
          onClick={() => chooseView(view === null ? shown : null, entry)}
        >
          <Sign outline={view === null ? 'M5 15l7-7 7 7' : 'M5 9l7 7 7-7'} />
        </button>
      )}
    </div>
  );
}
