import type { JSX } from 'react';
import { usePlayer } from '../../state/player/use-player';
import { useLayout } from '../layout/use-layout';
import { ViewPane } from './view-pane';

/** The view that belongs to the protocol's cards, if the layout has room for it below them. */
export function MainView(): JSX.Element | null {
  const { parts, boxes } = useLayout();
  const view = usePlayer(({ entry }) => entry.mainView);
  if (view === undefined || !parts.mainView) return null;
  return (
    <div className="main-view">
      <ViewPane view={view} box={boxes.mainView} />
    </div>
  );
}
