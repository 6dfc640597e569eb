import { useLayoutEffect } from 'react';
import { currentTrace } from '../../../engine/runs/selectors';
import { instantOf } from '../../../engine/runs/timeline';
import type { Pair } from '../../../state/page/compare/pair';
import { prefersCalm } from '../../../state/page/prefers-calm';
import { usePair } from '../../../state/page/use-page';
import type { Player } from '../../../state/player/contract';
import { atViewPosition } from '../../../state/player/position';
import { usePlayerStore } from '../../../state/player/use-player';

/** Calls `draw` with the instant of the playhead: in each frame, and after each render. */
export function usePlayhead(draw: (when: number) => void): void {
  const player = usePlayerStore();
  const pair = usePair((found) => found);
  useLayoutEffect(() => {
    const drawNow = (state: Player): void => draw(shownInstant(atViewPosition(state), pair));
    drawNow(player.getState());
    return player.subscribe(drawNow);
  });
}

/** If the reader prefers less motion, the playhead moves from step to step. Two runs move together, unless one waits. */
export function shownInstant(state: Player, pair: Pair | null): number {
  if (!prefersCalm()) return state.playhead;
  const runs = pair?.runs.map(({ getState }) => getState()) ?? [state];
  return Math.min(state.playhead, Math.max(...runs.map((run) => instantOf(currentTrace(run), run.step))));
}
