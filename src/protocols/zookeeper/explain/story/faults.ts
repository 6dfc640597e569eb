import { isRunning, type World } from '../../../../engine/kernel/world';
import { commonWait, isInReach, quorumWait, type Wait } from '../../../shared/faults/wait';
import type { Faults } from '../../../shared/faults/with-faults';
import { isQuorum, quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { lacksOwnQuorum } from '../voter-lists';
import { timeouts } from './timeouts';

export const faults: Faults<ZooKeeper> = { waitIn, timeouts, explains: ['tooFew', 'noSide'] };

/** A leader in a minority steps down, so a wait lasts only if no voter reaches a quorum. */
function waitIn(world: World<ZooKeeper>): Wait | null {
  const waits: Wait[] = [];
  for (const server of world.processes) {
    if (!isRunning(server)) continue;
    const { id, status } = server;
    // After a reconfig, the setup no longer has the voters by which it counts.
    const { config } = server.state.context;
    if (status !== 'up' || !config.voters.includes(id)) continue;
    const reached = config.voters.filter((voter) => isInReach(world, id, voter));
    const able = reached.filter((voter) => !lacksOwnQuorum(world, voter));
    if (isQuorum(config, able)) return null;
    if (!isQuorum(config, reached))
      waits.push(quorumWait(world, id, config.voters, config.groups === null ? quorumSize(config) : null));
  }
  return commonWait(waits);
}
