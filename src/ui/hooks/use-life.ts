import { useLayoutEffect } from 'react';
import { keepAlive } from '../../state/player/playback/keep-alive';
import { usePlayerStore } from '../../state/player/use-player';
import { useReducedMotion } from './reduced-motion';

/** Chooses what follows the last sentence: a live cluster, a loop of heartbeats, or nothing. */
export function useLife(kind: 'live' | 'heartbeats' | 'none', isTalk = false): void {
  const player = usePlayerStore();
  const isCalm = useReducedMotion();
  useLayoutEffect(
    () => (kind === 'none' ? undefined : keepAlive(player, { isLive: kind === 'live', isTalk, isCalm })),
    [kind, isTalk, isCalm, player],
  );
}
