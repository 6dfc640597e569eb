import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import type { ViewName } from '../../engine/story/view-names';
import { usePlayer } from '../player/use-player';

interface Choice {
  /** For every run that offers it. With null, a screen shows its usual view, and the sheet of a phone is closed. */
  readonly view: ViewName | null;
  /** Whether the user or the latest link has asked for that. Otherwise the main view of a protocol comes first. */
  readonly isExplicit: boolean;
}

const store = createStore<Choice>()(() => ({ view: null, isExplicit: false }));

const viewOf = ({ view, isExplicit }: Choice, { mainView }: ProtocolEntry): ViewName | null =>
  isExplicit ? view : (mainView ?? view);

export const chooseView = (view: ViewName | null): void => store.setState({ view, isExplicit: true });
export const chosenView = (entry: ProtocolEntry): ViewName | null => viewOf(store.getState(), entry);

export function useChosenView(): ViewName | null {
  const entry = usePlayer((state) => state.entry);
  return viewOf(useStore(store), entry);
}

/** A link without a view is older than the views, and its author has seen the time line. */
export const chooseLinkedView = (named: ViewName | null): void =>
  store.setState(({ view }) => ({ view: named ?? view ?? 'time', isExplicit: named !== null }));
