import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Instant } from '../../../engine/kernel/ids';
import type { Route } from '../route';

/** The slide that a speaker has left through the search. */
export interface Detour {
  readonly route: Route;
  readonly isTurned: boolean;
  readonly playhead: Instant;
}

/** The state of a presentation. It is not part of the run, and the page does not save it. */
export interface Presenting {
  readonly isOn: boolean;
  /** The screen is black, so that the audience looks at the speaker. */
  readonly isBlank: boolean;
  readonly isPointing: boolean;
  /** The wall time at which the speaker last asked for the notes window, or null. */
  readonly notesAskedAt: number | null;
  /** The wall time of the start. The notes show the time since then. `keepClock` keeps it during a break. */
  readonly since: number;
  /** The presses of a clicker that came while the talk was loading, the oldest first. */
  readonly earlyPresses: readonly ('next' | 'previous')[];
  readonly detour: Detour | null;
}

const off = { isOn: false, isBlank: false, isPointing: false, notesAskedAt: null, earlyPresses: [] };

const store = createStore<Presenting>()(() => ({ ...off, since: 0, detour: null }));
const { getState: get, setState: change, subscribe } = store;

export const presenting = {
  get,
  subscribe,
  begin: (now: number, { withNotes } = { withNotes: false }): void =>
    change({ ...off, isOn: true, notesAskedAt: withNotes ? now : null, since: now, earlyPresses: get().earlyPresses }),
  leave: (): void => change({ ...off, detour: null }),
  setDetour: (detour: Detour | null): void => change({ detour }),
  toggle: (now: number): void => (get().isOn ? presenting.leave() : presenting.begin(now)),
  setBlank: (isBlank: boolean): void => change({ isBlank }),
  setPointing: (isPointing: boolean): void => change({ isPointing }),
  keepPress: (press: 'next' | 'previous'): void => change({ earlyPresses: [...get().earlyPresses, press] }),
  dropOldestPress: (): void => change({ earlyPresses: get().earlyPresses.slice(1) }),
  restartClock: (now: number): void => change({ since: now }),
};

/** `usePresenting((now) => now.isOn)`. The selector must not create a new object, or the component renders in an endless loop. */
export const usePresenting = <T>(selector: (now: Presenting) => T): T => useStore(store, selector);
