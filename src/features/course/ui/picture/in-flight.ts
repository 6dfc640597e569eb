import { unordered } from '../../../../engine/kernel/agenda';
import { positionOf } from '../../../../engine/kernel/world';
import type { Stretch } from '../../../../engine/lessons/staging';
import type { Flight } from '../../../../engine/story/telling';

/** The messages that are in flight at the end of a stretch, and meet no cut. A question is often about them. */
export function inFlightAfter({ entry: { story }, trace }: Stretch): readonly Flight[] {
  const { world } = trace.head;
  return [...unordered(world.agenda)]
    .flatMap((item) => {
      if (item.type !== 'arrive' || item.parcel.type !== 'message') return [];
      const { id, from, to, sentAt, at } = item;
      if (world.links[positionOf(world, from)]?.[positionOf(world, to)]?.cut) return [];
      // All count as news. Otherwise the picture would reveal which of them matter.
      return { id, from, to, sentAt, at, tokens: story.tokens(item.parcel.message, world), changed: true, lost: false };
    })
    .sort((a, b) => a.id - b.id);
}
