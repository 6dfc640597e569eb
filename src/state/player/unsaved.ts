import { createStore } from 'zustand/vanilla';

type Unsaved = Readonly<Record<'run' | 'study' | 'lecture', boolean>>;

/** Which work of the user the browser has refused to save. A reload would lose it. */
export const unsaved = createStore<Unsaved>()(() => ({ run: false, study: false, lecture: false }));

export const isAnyUnsaved = (work: Unsaved): boolean => Object.values(work).includes(true);
