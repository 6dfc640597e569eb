import { foundId } from '../../engine/findings/found-id';
import type { ViewName } from '../../engine/story/view-facts';
import { chosenView, useChosenView } from '../../state/page/chosen-view';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { usePair } from '../../state/page/use-page';
import type { PlayerState } from '../../state/player/contract';
import { usePlayer } from '../../state/player/use-player';
import { shownView } from './views';

/** Two runs are compared by their times, and the checker marks its findings on the time line. */
const usualView = ({ entry, scenario }: PlayerState, isPair: boolean): ViewName =>
  entry.mainView ?? (isPair || scenario.id.startsWith(foundId) ? 'time' : (entry.firstView ?? 'messages'));

/** The view that the band has for the run of this player. */
export function useShownView(): ViewName {
  const chosen = useChosenView();
  const isPair = usePair((pair) => pair !== null);
  return usePlayer((state) => shownView(state.entry, chosen ?? usualView(state, isPair)));
}

/** The view that the band has for the current run of the page. */
export function viewOn(page: PageStore): ViewName {
  const state = currentState(page);
  return shownView(state.entry, chosenView(state.entry) ?? usualView(state, page.getState().where.pair !== null));
}
