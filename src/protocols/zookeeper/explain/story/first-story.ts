import type { Story } from '../../../../kernel/story';
import { nameIn } from '../../../../kernel/world';
import type { ZooKeeper } from '../../model/state';
import { claims } from './claims';
import { newsWith } from './news';
import { overviewOf } from './overview';
import { place } from './place';
import { say } from './say';
import { sequel } from './sequel';
import { tallies } from './tallies';
import { tokens } from './tokens';
import { writeAct } from './write-act';
import { canCommit } from './write-claims';

const latestNews = newsWith(writeAct);

/** What the first picture needs of the story. The user cannot write yet. */
export const firstStory: Story<ZooKeeper> = {
  claims: (past) => claims(past, latestNews),
  ...{ place, tokens, tallies, sequel, write: () => null },
  period(world) {
    const { leader } = overviewOf(world);
    // The duration follows on the time line, so the name must not end in a number.
    return leader !== null && canCommit(world)
      ? say('period.epoch', { epoch: leader.role.epoch, name: nameIn(world, leader.id) })
      : say('period.vacant');
  },
};
