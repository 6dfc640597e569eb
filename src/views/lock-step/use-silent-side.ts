import { useState } from 'react';
import type { Pair } from '../../player/pair';
import { currentScene } from '../../player/told-run';
import { useRun } from '../../player/use-player';
import { useIsOver } from '../story/use-story';

/** Of two runs that differ only in a rule, the one that has kept its sentence while the other got a new one. Otherwise -1. */
export function useSilentSide({ runs: [first, second], crux }: Pair): number {
  const scenes = [useRun(first, currentScene), useRun(second, currentScene)];
  const [shown, show] = useState({ scenes, silent: -1 });
  const areSame = scenes.map((scene, i) => scene === shown.scenes[i]);
  if (areSame.includes(false)) show({ scenes, silent: areSame.indexOf(true) });
  // While they play, the sides take turns too quickly.
  const isPlaying = useRun(first, (state) => state.isPlaying);
  return useIsOver() || isPlaying || crux === undefined ? -1 : shown.silent;
}
