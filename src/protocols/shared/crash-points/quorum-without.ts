import type { ProcessId } from '../../../engine/kernel/ids';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { World } from '../../../engine/kernel/world';
import { isInReach } from '../faults/wait';

/** Whether running voters that reach each other could form a quorum without `count` of them. With weights, it leaves out the first or the last. */
export const hasQuorumWithout = <P extends ProtocolTypes>(
  world: World<P>,
  voters: readonly ProcessId[],
  count: number,
  isQuorum: (ids: readonly ProcessId[]) => boolean,
): boolean =>
  voters.some((voter) => {
    const side = voters.filter((each) => isInReach(world, voter, each));
    return isQuorum(side.slice(count)) || isQuorum(side.slice(0, -count));
  });
