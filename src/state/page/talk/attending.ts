import { createStore } from 'zustand/vanilla';

/** The class that this page has joined, for the way back to it from every other place. */
export const attending = createStore<{ readonly room: string | null; readonly isAsking: boolean }>(() => ({
  room: null,
  isAsking: false,
}));
