import type { Place, Story } from '../../engine/contract/story';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { AnyWorld } from '../../engine/runs/any-trace';
import type { Measures } from '../layout/measures';

/** What the card of each process shows. */
export const placesIn = (world: AnyWorld, story: Story<ProtocolTypes>, { hidesDisks }: Measures): readonly Place[] =>
  world.processes.map((process) => {
    const place = story.place(process, world);
    return hidesDisks ? { ...place, kept: null, cells: [] } : place;
  });
