import { useEffect } from 'react';
import type { PlayerStore } from '../../../state/player/contract';
import { isMoving } from '../../../state/player/playback/is-moving';
import { usePlayerStore } from '../../../state/player/use-player';

/** Pauses the run, so that the user has time to choose. In the Workbench, the user decides when time passes. */
export function useStillTime(isStill: boolean): void {
  const player = usePlayerStore();
  useEffect(() => (isStill && !player.getState().isWorkbench ? holdTime(player) : undefined), [isStill, player]);
}

/** Pauses the run. The result lets it go on, unless something else has happened since then. */
export function holdTime(player: PlayerStore): () => void {
  if (!isMoving(player.getState())) return () => undefined;
  player.getState().pause();
  const { playhead, branches, life } = player.getState();
  return () => {
    const now = player.getState();
    if (now.playhead === playhead && now.branches === branches && now.life === life && !isMoving(now)) now.togglePlay();
  };
}
