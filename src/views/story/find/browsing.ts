import { createStore } from 'zustand/vanilla';

/** Whether the entrance should open with the list of all runs, and not with its questions. */
export const browsing = createStore(() => false);
