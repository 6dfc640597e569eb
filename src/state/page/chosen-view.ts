import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ProtocolEntry } from '../../engine/contract/entry';
import { type NamedView, sheetNameIn, viewNameIn } from '../../engine/story/named-view';
import type { ViewName } from '../../engine/story/view-facts';
import { usePlayer } from '../player/use-player';
import { chooseSheet, setSheetOfRun } from './chosen-sheet';
import { setCrashPanelOpen } from './crash-panel';

interface Choice {
  /** For every run that offers it. With null, a screen shows its usual view, and the sheet of a phone is closed. */
  readonly view: ViewName | null;
  /** Whether it was chosen for a run with a main view. A choice in another run must not hide that view. */
  readonly replacesMain: boolean;
  /** Whether it only stands in for the view that a link did not name. */
  readonly isImplied: boolean;
  /** The one that the current run names. It shows until the user chooses. */
  readonly ofRun: ViewName | null;
}

const store = createStore<Choice>()(() => ({ view: null, replacesMain: false, isImplied: false, ofRun: null }));

const viewOf = ({ view, replacesMain, ofRun }: Choice, { mainView }: ProtocolEntry): ViewName | null =>
  ofRun ?? (replacesMain ? view : (mainView ?? view));

/** `entry` is that of the run for which the view is chosen. */
export function chooseView(view: ViewName | null, entry: ProtocolEntry): void {
  setCrashPanelOpen(false);
  store.setState({ view, replacesMain: entry.mainView !== undefined, isImplied: false, ofRun: null });
}

export const chosenView = (entry: ProtocolEntry): ViewName | null => viewOf(store.getState(), entry);

export function useChosenView(): ViewName | null {
  const entry = usePlayer((state) => state.entry);
  return viewOf(useStore(store), entry);
}

/** Whether the user, a link or the run has asked for a view. Only such a view may take the room of a phone's stage. */
export function useIsViewWanted(): boolean {
  const entry = usePlayer((state) => state.entry);
  const choice = useStore(store);
  return viewOf(choice.isImplied ? { ...choice, view: null } : choice, entry) !== null;
}

/** A link without a view is older than the views, and its author has seen the time line. */
export function chooseLinkedView(named: NamedView | null, entry: ProtocolEntry): void {
  if (named === null)
    return store.setState(({ view, isImplied }) => ({
      view: view ?? 'time',
      replacesMain: false,
      isImplied: isImplied || view === null,
    }));
  chooseView(viewNameIn(named), entry);
  chooseSheet(sheetNameIn(named));
}

/** The next run gets the user's own choice back. */
export function setViewOfRun(named: NamedView | null): void {
  store.setState({ ofRun: viewNameIn(named) });
  setSheetOfRun(sheetNameIn(named));
}
