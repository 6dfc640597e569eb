import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** Whether the logs stand in place of the time line, in every run that has them. The page does not save it. */
const store = createStore<{ readonly areShown: boolean }>()(() => ({ areShown: false }));

export const showLogs = (areShown: boolean): void => store.setState({ areShown });
export const toggleLogs = (): void => showLogs(!store.getState().areShown);
export const useAreLogsShown = (): boolean => useStore(store, (state) => state.areShown);
