import { type Instant, instant } from '../../../engine/kernel/ids';
import { startAt } from '../../../engine/narration/opening-scene';
import { currentTrace } from '../../../engine/runs/selectors';
import type { PlayerState, PlayerStore } from '../contract';
import { toldRun } from './told-run';

/** Moves to where the story begins. */
export const beginStory = (player: PlayerStore): void => player.getState().seek(startOfStory(player.getState()));

export function startOfStory(state: PlayerState): Instant {
  const { opening } = toldRun(state);
  return opening === null ? state.playhead : startAt(opening, currentTrace(state));
}

/** Where the earliest of these stories begins. */
export const startOfStories = (states: readonly PlayerState[]): Instant =>
  instant(Math.min(...states.map(startOfStory)));
