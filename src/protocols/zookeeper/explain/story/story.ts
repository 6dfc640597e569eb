import type { Story } from '../../../../kernel/story';
import type { ZooKeeper } from '../../model/state';
import { firstStory } from './first-story';
import { claimsWithJoins } from './join-claims';
import { write } from './write';

/** Tells runs of ZooKeeper. */
export const story: Story<ZooKeeper> = { ...firstStory, claims: claimsWithJoins, write };
