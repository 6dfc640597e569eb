import { type JSX, useState } from 'react';
import { useWords } from '../../engine/i18n/use-words';
import { type ViewName, viewFacts } from '../../engine/story/view-facts';
import { chooseView } from '../../state/page/chosen-view';
import { setViewFull, useIsViewFull } from '../../state/page/full-view';
import { usePlayer } from '../../state/player/use-player';
import { Chevron } from '../controls/chevron';
import { Menu } from '../controls/menu';
import { useLayout } from '../layout/use-layout';
import { Speed } from './speed';
import { listedViews } from './views';

/** On a phone that is too low for the tabs: the views, and the controls for which it has no other room. */
export function ViewsMenu(): JSX.Element {
  const t = useWords();
  const entry = usePlayer((state) => state.entry);
  const { handheld, parts } = useLayout();
  const isFull = useIsViewFull();
  const [anchor, setAnchor] = useState<Element | null>(null);
  const name = t('story.views');
  const close = (): void => setAnchor(null);
  const choose = (view: ViewName | null): void => {
    if (view === null) setViewFull(false);
    chooseView(view, entry);
    close();
  };
  const toggleFull = (): void => {
    setViewFull(!isFull);
    close();
  };
  return (
    <>
      <button
        type="button"
        className="band-more"
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        data-testid="more-views"
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        {name}
        <Chevron />
      </button>
      {anchor !== null && (
        <Menu name={name} anchor={anchor} close={close}>
          <section className="views-menu">
            {listedViews(entry).map((view) => (
              <button
                key={view}
                type="button"
                aria-current={view === parts.view?.name || undefined}
                aria-keyshortcuts={viewFacts[view].key}
                data-testid={`view-${view}`}
                onClick={() => choose(view)}
              >
                {t(`story.view.${view}`)}
              </button>
            ))}
            {parts.view && handheld?.shape === 'upright' && (
              <button
                type="button"
                aria-pressed={isFull}
                aria-keyshortcuts="f"
                data-testid="fill-screen"
                onClick={toggleFull}
              >
                {t('story.fillScreen')}
              </button>
            )}
            {parts.view && (
              <button type="button" data-testid="close-view" onClick={() => choose(null)}>
                {t('story.views.close')}
              </button>
            )}
            <div>
              {t('story.speed')}
              <Speed offersByHand />
            </div>
          </section>
        </Menu>
      )}
    </>
  );
}
