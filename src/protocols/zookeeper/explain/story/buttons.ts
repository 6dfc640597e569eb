import type { Buttons, UsualRequest } from '../../../../engine/contract/buttons';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { isRunning, processOf, type World } from '../../../../engine/kernel/world';
import {
  buttonText,
  impossible,
  killWithMajority,
  largestMinority,
  othersUp,
  requestTo,
} from '../../../shared/buttons';
import { isQuorum } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { leaderOf } from '../ensemble';
import { writeRequest } from '../request-text';
import { overviewOf } from './overview';
import { say } from './say';
import { newestRead, newZnode, serverFor } from './write';

export const buttons: Buttons<ZooKeeper> = {
  role: () => 'leader',
  leader: leaderOf,
  minority(world, leader) {
    const { config } = overviewOf(world);
    return largestMinority(world, config.voters, leader, (ids) => isQuorum(config, ids));
  },
  survivors(world) {
    const { config } = overviewOf(world);
    const running = config.voters.filter((id) => isRunning(processOf(world, id)));
    return isQuorum(config, running) ? [] : running;
  },
  requestName: buttonText('write'),
  request: (world, server = null) => sending(world, server, newZnode(world)),
  read: (world, server = null) => sending(world, server, newestRead(world)),
  requestFields: [
    { label: say('button.path'), word: 2 },
    { label: buttonText('value'), word: 3 },
  ],
  invitation(world) {
    const { config } = overviewOf(world);
    return config.groups ? null : killWithMajority(world, config.voters);
  },
  canSpareLeader(world) {
    const { leader, config } = overviewOf(world);
    return leader !== null && isQuorum(config, othersUp(world, leader.id));
  },
};

function sending(world: World<ZooKeeper>, to: ProcessId | null, request: ZooKeeper['request']): UsualRequest {
  const server = serverFor(world, to);
  return server === null ? impossible(buttonText('noServer')) : requestTo(world, server, writeRequest(request));
}
