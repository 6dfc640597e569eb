import type { WhatIf } from '../../engine/kernel/story';
import { last } from '../../engine/kernel/vector';
import type { PlayerStore } from './contract';
import { currentScene, toldRun } from './told-run';

/** Plays the run that answers the question. In the Workbench, acts do not start the clock, but a question asks what follows. */
export function tryOut(player: PlayerStore, { commands }: WhatIf): void {
  // The verbs of a selected process would hold the clock.
  if (!player.getState().isWorkbench) player.getState().select(null);
  // Stop at the first command that is refused: the others rely on it.
  const isDone = commands.every((command) => player.getState().command(command));
  const state = player.getState();
  const isTold = currentScene(state) === last(toldRun(state).telling.scenes);
  if (isDone && state.isWorkbench && !isTold) state.play();
}
