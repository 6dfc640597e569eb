import { type JSX, useRef } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type TabName, tabNames, type ViewName, viewFacts } from '../../engine/story/view-facts';
import { chooseView } from '../../state/page/chosen-view';
import { setViewFull } from '../../state/page/full-view';
import { usePlayer } from '../../state/player/use-player';
import { Tabs } from '../controls';
import { useLayout } from '../layout/use-layout';
import { FillButton, keepFocus } from '../views/fill-button';
import { viewsOfTab } from './views';
import { ViewsMenu } from './views-menu';

interface ViewTabsProps {
  readonly view: ViewName | null;
  readonly paneId: string;
}

/** The tabs for which the protocol has views. A click on the open one closes it. A low phone has a menu instead. */
export function ViewTabs({ view, paneId }: ViewTabsProps): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const { kind, handheld } = useLayout();
  const lastViews = useRef<Partial<Record<TabName, ViewName>>>({});
  if (handheld?.hasTabs === false) return <ViewsMenu />;
  const open = view === null ? null : viewFacts[view].tab;
  const choose = (tab: TabName | null): void => {
    if (view !== null) lastViews.current[viewFacts[view].tab] = view;
    if (tab === null) setViewFull(false);
    const names = tab === null ? [] : viewsOfTab(entry, tab);
    chooseView(names.find((name) => name === lastViews.current[viewFacts[name].tab]) ?? names[0] ?? null, entry);
  };
  return (
    <div className="band-tabs">
      <Tabs
        label={t('story.views')}
        value={open}
        values={tabNames.filter((tab) => viewsOfTab(entry, tab).length > 0)}
        panelId={paneId}
        say={(tab) => t(`story.tab.${tab}`)}
        choose={choose}
        propsOf={(tab) => ({
          'aria-expanded': tab === open,
          title: tab === open ? t('story.views.close') : undefined,
          'data-testid': `tab-${tab}`,
          onMouseDown: keepFocus,
          onClick: () => choose(tab === open ? null : tab),
        })}
      />
      {/* A laptop has this button in the corner of the view, and a phone in the list of the views. */}
      {view !== null && kind !== 'laptop' && kind !== 'phone' && <FillButton />}
    </div>
  );
}
