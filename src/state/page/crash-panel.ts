import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { CrashRole } from '../../engine/contract/crash-point';
import type { PageStore } from './contract';
import { isViewFull, setViewFull } from './full-view';

interface CrashPanel {
  /** Whether the crash points take the place of the view, in every run that has some. */
  readonly isOpen: boolean;
  /** Whether it also shows the outcomes that the user has not watched. */
  readonly showsAll: boolean;
  /** Whose points it lists. */
  readonly role: CrashRole;
}

const store = createStore<CrashPanel>()(() => ({ isOpen: false, showsAll: false, role: 'leader' }));

/** Whether the current run has the panel. The Workbench and two runs have none. */
export function showsCrashPanel(page: PageStore): boolean {
  const { first, where, isWorkbench } = page.getState();
  const isOffered = first.getState().entry.crashPoints !== undefined && where.pair === null && !isWorkbench;
  return store.getState().isOpen && isOffered && !isViewFull();
}

export const useIsCrashPanelOpen = (): boolean => useStore(store, ({ isOpen }) => isOpen);

export function setCrashPanelOpen(isOpen: boolean): void {
  // A point plays on the stage.
  if (isOpen) setViewFull(false);
  store.setState({ isOpen });
}

export const crashRole = (): CrashRole => store.getState().role;
export const useCrashRole = (): CrashRole => useStore(store, ({ role }) => role);
export const setCrashRole = (role: CrashRole): void => store.setState({ role });

export const showsAllOutcomes = (): boolean => store.getState().showsAll;
export const useShowsAllOutcomes = (): boolean => useStore(store, ({ showsAll }) => showsAll);
export const showAllOutcomes = (showsAll: boolean): void => store.setState({ showsAll });
