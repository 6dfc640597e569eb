import { useEffect } from 'react';
import { keepAlive } from '../state/player/keep-alive';
import { usePlayerStore } from '../state/player/use-player';
import { useReducedMotion } from './reduced-motion';

/** Keeps heartbeats flying after the last sentence, unless the user prefers less motion. */
export function useLife(isWanted = true): void {
  const player = usePlayerStore();
  const isOn = !useReducedMotion() && isWanted;
  useEffect(() => (isOn ? keepAlive(player) : undefined), [isOn, player]);
}
