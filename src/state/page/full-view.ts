import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

/** Whether the view takes the room of the stage. */
const store = createStore<boolean>()(() => false);

export const isViewFull: () => boolean = store.getState;
export const setViewFull = (isFull: boolean): void => store.setState(isFull, true);
export const useIsViewFull = (): boolean => useStore(store);
