import { createContext, use } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../engine/kernel/assert';
import { calm } from './calm';
import type { Player, PlayerStore } from './contract';
import { watched } from './watched';

/** The player whose run this part of the page shows. */
export const PlayerContext = createContext<PlayerStore | null>(null);

/** The store, for event handlers and effects. */
export function usePlayerStore(): PlayerStore {
  const player = use(PlayerContext);
  assert(player !== null, 'the page provides a player');
  return player;
}

/** Reads another run than the one that this part of the page shows. */
export const useRun = <T>(run: PlayerStore, selector: (state: Player) => T): T => useStore(run, selector);

/** Reads the player at the moment that the user watches. The selector must not create a new object, or the component renders in an endless loop. */
export const usePlayer = <T>(selector: (state: Player) => T): T =>
  useStore(usePlayerStore(), (state) => selector(watched(state)));

/** Reads the run as links and exports have it, without what a live cluster has done since. */
export const useStoredRun = <T>(selector: (state: Player) => T): T => useStore(usePlayerStore(), selector);

/** Like `usePlayer`, for lists and tables. While the run plays, it updates only a few times a second. */
export const useCalmPlayer = <T>(selector: (state: Player) => T): T =>
  useStore(usePlayerStore(), (state) => selector(calm(watched(state))));
