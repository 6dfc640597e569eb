import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** The id of a sheet of the view Inside. With null, or in a run that lacks this sheet, Auto chooses. */
const store = createStore<string | null>()(() => null);

export const chosenSheet: () => string | null = store.getState;
export const chooseSheet = (id: string | null): void => store.setState(id, true);
export const useChosenSheet = (): string | null => useStore(store);
