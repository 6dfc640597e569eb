import { useMemo } from 'react';
import { oncePer } from '../../../engine/kernel/once-per';
import { sidesOf } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { currentTrace, worldAtPlayhead } from '../../../engine/runs/selectors';
import { usePlayer, useThrottledPlayer } from '../../../state/player/use-player';
import type { Box } from '../../layout/box';
import { useLayout } from '../../layout/use-layout';
import { middleOf, rowOf } from '../../stage/row';
import type { CardPlaces } from './columns';

/** A cut moves the cards, and new columns need a new layout. A longer run would stall, so its columns stay. */
const mostStepsToFollowCuts = 5000;

const sidesText = oncePer((world: AnyWorld) => sidesOf(world, 1).join());

/** Where the cards stand above a view. Null if its frame has none. */
export function useCardPlaces(box: Box): CardPlaces | null {
  const { parts, boxes, stage, stageZoom } = useLayout();
  const hasCards = parts.cards !== undefined && boxes.view === box;
  const story = usePlayer(({ entry }) => entry.story);
  const { world } = useThrottledPlayer(currentTrace).head;
  const sides = useThrottledPlayer((state) =>
    hasCards && currentTrace(state).steps.length <= mostStepsToFollowCuts ? sidesText(worldAtPlayhead(state)) : '',
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the groups of any world of the run will do
  return useMemo(() => {
    if (!hasCards) return null;
    const seats = world.processes.map((process, i) => ({
      id: process.id,
      group: story.place(process, world).group,
      side: Number(sides.split(',')[i] ?? 0),
      hasDisk: false,
    }));
    const cards = rowOf(seats, stage, false).boxes;
    return new Map(cards.map((card) => [card.id, (middleOf(card) * stageZoom - box.left) / box.width]));
  }, [hasCards, world.setup, story, sides, stage, stageZoom, box]);
}
