import type { Buttons } from '../../../../engine/contract/buttons';
import { buttonText, impossible, largestMinority, othersUp } from '../../../shared/buttons';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { counterOf } from '../../model/zxid';
import { leaderOf } from '../ensemble';
import { overviewOf } from './overview';
import { say } from './say';
import { write } from './write';

export const buttons: Buttons<ZooKeeper> = {
  role: () => 'leader',
  leader: leaderOf,
  minority(world, leader) {
    const { config } = overviewOf(world);
    return largestMinority(world, config.voters, leader, (ids) => isQuorum(config, ids));
  },
  requestName: buttonText('write'),
  request(world) {
    const command = write(world, null);
    return command === null ? impossible(buttonText('noServer')) : { type: 'possible', command };
  },
  requestFields: [
    { label: say('button.path'), word: 2 },
    { label: buttonText('value'), word: 3 },
  ],
  canSpareLeader(world) {
    const { leader, config } = overviewOf(world);
    return leader !== null && isQuorum(config, othersUp(world, leader.id));
  },
  awaitsFirstWrite(world) {
    const { leader, config } = overviewOf(world);
    return leader !== null && counterOf(leader.role.lastProposed) <= config.initialCounter;
  },
};
