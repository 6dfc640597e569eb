import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import type { ViewName } from '../../engine/story/view-facts';
import { usePlayer } from '../player/use-player';

interface Choice {
  /** For every run that offers it. With null, a screen shows its usual view, and the sheet of a phone is closed. */
  readonly view: ViewName | null;
  /** Whether it was chosen for a run with a main view. A choice in another run must not hide that view. */
  readonly replacesMain: boolean;
}

const store = createStore<Choice>()(() => ({ view: null, replacesMain: false }));

const viewOf = ({ view, replacesMain }: Choice, { mainView }: ProtocolEntry): ViewName | null =>
  replacesMain ? view : (mainView ?? view);

/** `entry` is that of the run for which the view is chosen. */
export const chooseView = (view: ViewName | null, entry: ProtocolEntry): void =>
  store.setState({ view, replacesMain: entry.mainView !== undefined });
export const chosenView = (entry: ProtocolEntry): ViewName | null => viewOf(store.getState(), entry);

export function useChosenView(): ViewName | null {
  const entry = usePlayer((state) => state.entry);
  return viewOf(useStore(store), entry);
}

/** A link without a view is older than the views, and its author has seen the time line. */
export const chooseLinkedView = (named: ViewName | null, entry: ProtocolEntry): void =>
  named === null
    ? store.setState(({ view }) => ({ view: view ?? 'time', replacesMain: false }))
    : chooseView(named, entry);
