import { type Instant, instant } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState, PlayerStore } from '../contract';
import { toldRun } from './told-run';

/** Moves to where the story begins. */
export const beginStory = (player: PlayerStore): void => player.getState().seek(startOfStory(player.getState()));

export function startOfStory(state: PlayerState): Instant {
  const { opening } = toldRun(state);
  return opening === null ? state.playhead : instant(Math.max(opening.at, lastBootOf(state)));
}

/** A sentence can begin before all processes run. */
export function lastBootOf(state: PlayerState): number {
  const { steps, setup } = currentTrace(state);
  return at(steps, setup.processes.length - 1)?.at ?? 0;
}

/** Where the earliest of these stories begins. */
export const startOfStories = (states: readonly PlayerState[]): Instant =>
  instant(Math.min(...states.map(startOfStory)));
