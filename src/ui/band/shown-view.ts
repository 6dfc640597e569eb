import { use, useSyncExternalStore } from 'react';
import { foundId } from '../../engine/findings/found-id';
import { type ViewName, viewFacts } from '../../engine/story/view-facts';
import { useViewChoice, type ViewChoice, viewChoice } from '../../state/page/chosen-view';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { isViewFull } from '../../state/page/full-view';
import { usePair } from '../../state/page/use-page';
import type { PlayerState } from '../../state/player/contract';
import { usePlayer } from '../../state/player/use-player';
import { pageBox } from '../layout/layout-of';
import { LikelyViewport, measure, onResize, type PageMeasures } from '../layout/measures';
import { isTablet } from '../layout/phone-heights';
import { views, viewsOfTab } from './views';

/** Two runs are compared by their times, and the checker marks its findings on the time line. */
const usualView = ({ entry, scenario }: PlayerState, isPair: boolean): ViewName =>
  entry.mainView ?? (isPair || scenario.id.startsWith(foundId) ? 'time' : (entry.firstView ?? 'messages'));

/** If the protocol lacks the chosen view, the user stays in its tab if possible. A link gets Time. */
function shownView(state: PlayerState, { view, source }: ViewChoice, isPair: boolean): ViewName {
  const wanted = view ?? usualView(state, isPair);
  if (views[wanted].isOffered(state.entry)) return wanted;
  const isOwn = source === 'user' || source === 'earlier';
  return (isOwn ? viewsOfTab(state.entry, viewFacts[wanted].tab)[0] : undefined) ?? 'time';
}

/** The view that the band has for the run of this player, or would have if it were open. */
export function useShownView(): ViewName {
  const choice = useViewChoice();
  const isPair = usePair((pair) => pair !== null);
  return usePlayer((state) => shownView(state, choice, isPair));
}

/** The same for the current run of the page. */
export function viewOn(page: PageStore): ViewName {
  const state = currentState(page);
  return shownView(state, viewChoice(state.entry), page.getState().where.pair !== null);
}

/** Whether a view takes the room of the stage on this page. */
export const isSheetOn = (page: PageMeasures): boolean => page.kind === 'phone' && !isTablet(pageBox(page));

/** In pixels. A lower window starts without a view. `shell.css` has the same limit. */
const lowestWithView = 800;

/** Without a choice, a view is open if it `hasRoom`. A sheet opens only for a view that was asked for by name. */
function isOpen({ view, source }: ViewChoice, isSheet: boolean, hasRoom: boolean): boolean {
  if (source === null) return hasRoom && !isSheet;
  return view !== null && !(isSheet && source === 'implied');
}

/** These start with a view in a low window too. A run of the checker needs the marks on its time line. */
const needsView = ({ isWorkbench, scenario }: PlayerState): boolean => isWorkbench || scenario.id.startsWith(foundId);

/** Whether the band shows a view. */
export function useIsViewOpen(isSheet: boolean): boolean {
  const likely = use(LikelyViewport);
  const isTall = useSyncExternalStore(
    onResize,
    () => window.innerHeight >= lowestWithView,
    () => likely.height >= lowestWithView,
  );
  const isNeeded = usePlayer(needsView);
  return isOpen(useViewChoice(), isSheet, isTall || isNeeded);
}

/** Whether the page shows a view at this moment. Two runs always do. */
export function isViewOpenOn(page: PageStore): boolean {
  const viewport = { width: window.innerWidth, height: window.innerHeight };
  const state = currentState(page);
  if (isViewFull() || page.getState().where.pair !== null) return true;
  const hasRoom = viewport.height >= lowestWithView || needsView(state);
  return isOpen(viewChoice(state.entry), isSheetOn(measure(viewport, false)), hasRoom);
}
