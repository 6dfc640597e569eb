import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** Ids of sheets of the view Inside. With null, or in a run that lacks the sheet, Auto chooses. */
interface Choice {
  readonly sheet: string | null;
  /** The one that the current run names. It shows until the user chooses. */
  readonly ofRun: string | null;
}

const store = createStore<Choice>()(() => ({ sheet: null, ofRun: null }));
const sheetOf = ({ sheet, ofRun }: Choice): string | null => ofRun ?? sheet;

export const chosenSheet = (): string | null => sheetOf(store.getState());
export const chooseSheet = (sheet: string | null): void => store.setState({ sheet, ofRun: null });
export const setSheetOfRun = (ofRun: string | null): void => store.setState({ ofRun });
export const useChosenSheet = (): string | null => useStore(store, sheetOf);
