import { entries } from '../../src/cli/entries';
import { instant } from '../../src/engine/kernel/ids';
import type { KeyScene } from '../../src/engine/narration/key-scenes';
import type { NetworkChange } from '../../src/engine/runs/network';
import type { ScenarioSource } from '../../src/engine/runs/registry';
import { clusterOf, resizedCluster } from '../../src/engine/runs/resized-cluster';
import { currentTrace } from '../../src/engine/runs/selectors';
import { endOf } from '../../src/engine/runs/timeline';
import { lengthOf, secondAt } from '../../src/engine/story/reading';
import { pressButton } from '../../src/state/player/acts/buttons';
import type { PlayerState, PlayerStore } from '../../src/state/player/contract';
import { createPlayer } from '../../src/state/player/create-player';
import { keepAlive } from '../../src/state/player/playback/keep-alive';
import { stillClock } from '../../src/state/player/player-fixture';
import { startOfStory } from '../../src/state/player/story/beginning';
import { narrationOf } from '../../src/state/player/story/narration-of';

export interface TimedStory {
  /** On the player's clock, at the quick pace. */
  readonly seconds: number;
  readonly keys: readonly KeyScene[];
}

/** The player after the user has changed the network of a tab's run, at the end of its story. Five servers, if it has a size. */
export function playerWith(tabRun: ScenarioSource, network: NetworkChange): PlayerStore {
  const source = resizedCluster(clusterOf(tabRun, entries), { count: 5, network });
  const player = createPlayer({ entries, scenarios: [source] }, stillClock(), { isWorkbench: false });
  keepAlive(player, { isLive: true });
  // Playing extends a run to the end of its story.
  player.getState().play();
  player.getState().toEnd();
  return player;
}

export function openingStory({ getState }: PlayerStore): TimedStory {
  const state = getState();
  return storyFrom(state, startOfStory({ ...state, playhead: instant(0) }));
}

/** The story of a kill, so many microseconds after the end of the run. */
export function killStory({ getState }: PlayerStore, delay: number): TimedStory {
  getState().seek(instant(endOf(currentTrace(getState())) + delay));
  pressButton(getState(), 'kill');
  const from = getState().playhead;
  getState().toEnd();
  return storyFrom(getState(), from);
}

function storyFrom(state: PlayerState, from: number): TimedStory {
  const { keys, reading } = narrationOf(state).quick();
  return { seconds: lengthOf(reading) - secondAt(reading, from), keys: keys.filter(({ at }) => at >= from) };
}
