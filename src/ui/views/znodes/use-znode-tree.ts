import type { Znodes, ZnodeTree } from '../../../engine/contract/znodes';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead, worldBefore } from '../../../engine/runs/selectors';
import type { Player } from '../../../state/player/contract';
import { toldRun } from '../../../state/player/story/told-run';
import { useThrottledPlayer } from '../../../state/player/use-player';
import { worldBeforeScene } from './world-before-scene';

/** Every server's znodes in the store, with their latest changes. It is the same object while nothing in it changes. */
export function useZnodeTree(znodes: Znodes): ZnodeTree {
  const world = useThrottledPlayer(worldAtPlayhead);
  const before = useThrottledPlayer(earlierWorld) ?? world;
  return znodes.treeOf({ world, before });
}

const earlierWorld = (state: Player): AnyWorld | null =>
  state.isWorkbench ? worldBefore(state) : worldBeforeScene(toldRun(state), currentTrace(state), state.step);
