import type { World } from '../../../../engine/kernel/world';
import { commonWait, isInReach, quorumWait, type Wait } from '../../../shared/faults/wait';
import type { Faults } from '../../../shared/faults/with-faults';
import { isQuorum, quorumSize } from '../../model/quorum-verifier';
import type { ZooKeeper } from '../../model/state';
import { configOf } from '../voter-lists';

export const faults: Faults<ZooKeeper> = { waitIn, explains: ['tooFew', 'noSide'] };

/** A leader in a minority steps down, so a wait lasts only if no voter reaches a quorum. */
function waitIn(world: World<ZooKeeper>): Wait | null {
  const waits: Wait[] = [];
  for (const { id, status } of world.processes) {
    const config = configOf(world, id);
    if (status !== 'up' || !config.voters.includes(id)) continue;
    if (
      isQuorum(
        config,
        config.voters.filter((voter) => isInReach(world, id, voter)),
      )
    )
      return null;
    waits.push(quorumWait(world, id, config.voters, config.groups === null ? quorumSize(config) : null));
  }
  return commonWait(waits);
}
