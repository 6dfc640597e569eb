import { createContext, use } from 'react';
import { useStore } from 'zustand';
import { assert } from '../../engine/kernel/assert';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Player, PlayerStore } from './contract';
import { atThrottledPosition, atViewPosition, stageWorld } from './position';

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

/** Reads the player at the position of the views. The selector must not create a new object, or the component renders in an endless loop. */
export const usePlayer = <T>(selector: (state: Player) => T): T =>
  useStore(usePlayerStore(), (state) => selector(atViewPosition(state)));

/** The cluster on the stage: every process with its memory and its disk, and the links between them. */
export const useCluster = (): AnyWorld => usePlayer(stageWorld);

/** Reads the run as links and exports have it, without what a live cluster has done since. */
export const useStoredRun = <T>(selector: (state: Player) => T): T => useStore(usePlayerStore(), selector);

/** Like `usePlayer`, for lists and tables. While the run plays, it updates only a few times a second. */
export const useThrottledPlayer = <T>(selector: (state: Player) => T): T =>
  useStore(usePlayerStore(), (state) => selector(atThrottledPosition(atViewPosition(state))));
