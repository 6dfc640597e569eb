import type { Protocol } from '../../../engine/kernel/protocol';
import { earlierOf } from '../../shared/earlier';
import { chartEvent, start, step } from '../../shared/machine';
import { emptyStable } from './data/database';
import { earlierBehaviours } from './earlier-behaviours';
import { auditor } from './invariants';
import { chartWith, functions, serverChart } from './machine';
import { withVoters } from './quorum-verifier';
import { rules } from './rules';
import type { ServerSnapshot, ZooKeeper, ZooKeeperMilestone } from './state';
import { writable } from './written';

const milestones: readonly ZooKeeperMilestone[] = [
  ...(['electionStarted', 'leaderElected', 'epochEstablished', 'synced', 'upToDate', 'serving'] as const),
  ...(['proposed', 'committed', 'answered', 'quorumLost', 'leaderLost', 'exited'] as const),
];

const machinesOf = (chart: typeof serverChart): Pick<Protocol<ZooKeeper>, 'boot' | 'step'> => ({
  boot(input) {
    const [place, effects] = start(chart, input);
    // Open the election port before the first vote leaves (QuorumCnxManager.Listener).
    return [place as ServerSnapshot, [{ type: 'listen', channel: 'election', open: true }, ...effects]];
  },
  step(state, event) {
    const [place, effects] = step(chart, state, chartEvent(event));
    return [place as ServerSnapshot, effects];
  },
});

/** Apache ZooKeeper's agreement: FastLeaderElection, discovery, synchronization, broadcast. */
export const zookeeper: Protocol<ZooKeeper> = {
  id: 'zookeeper',
  channels: { election: 'stream', quorum: 'stream' },
  rules,
  writable,
  milestones,
  auditor,
  ...machinesOf(serverChart),
  withVoters,
  emptyStable: () => emptyStable,
  earlier: earlierOf(earlierBehaviours, (changed) => machinesOf(chartWith(changed(functions)))),
};
