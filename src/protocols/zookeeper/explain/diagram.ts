import type { Diagram } from '../../../engine/contract/diagram';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Setup } from '../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../shared/diagram';
import type { AnyStateMachine } from '../../shared/machine/read-chart';

const wide = `
  .     looking.gathering   leading.discovery    leading.synchronization    leading.broadcast
  down  looking.finalizing  following.discovery  following.synchronization  following.broadcast
  .     looking.finalizing  observing            observing                  observing
`;
const withObservers = `
  .     looking.gathering   leading.discovery    leading.synchronization    leading.broadcast
  down  .                   following.discovery  following.synchronization  following.broadcast
  .     looking.finalizing  observing.discovery  observing.synchronization  observing.broadcast
`;
// The next two are only for servers that can never become observers.
const low = `
  down  looking.gathering   leading.discovery    leading.synchronization    leading.broadcast
  .     looking.finalizing  following.discovery  following.synchronization  following.broadcast
`;
const narrow = `
  looking.gathering   leading.discovery    leading.synchronization    leading.broadcast
  looking.finalizing  following.discovery  following.synchronization  following.broadcast
  down                .                    .                          .
`;
const upright = `
  down                     .                        observing                  observing
  looking.gathering        .                        .                          looking.finalizing
  leading.discovery        leading.discovery        following.discovery        following.discovery
  leading.synchronization  leading.synchronization  following.synchronization  following.synchronization
  leading.broadcast        leading.broadcast        following.broadcast        following.broadcast
`;

const plan: Plan = {
  tones: { looking: 'waiting', leading: 'era', following: 'era', observing: 'faint' },
  // A server that shuts down still has its role, but is in none of its phases.
  folds: {
    'leaving.leaderShutdown': 'leading',
    'leaving.followerShutdown': 'following',
    'leaving.observerShutdown': 'observing',
  },
  causes: { bringsNewerMembers: 'newMembers', 'observing > looking': 'losesLeader' },
  labels: {
    'down > looking': 'starts',
    'looking.gathering > looking.finalizing': 'majorityAgrees',
    'looking.finalizing > looking.gathering': 'betterVote',
    'looking > leading': 'elected',
    'looking > following': 'otherElected',
    'looking > observing': 'findsLeader',
    'leading > looking': 'stepsDown',
    'following > looking': 'losesLeader',
    'leading.discovery > leading.synchronization': 'epochAgreed',
    'leading.synchronization > leading.broadcast': 'majoritySynced',
    'following.discovery > following.synchronization': 'newEpoch',
    'following.synchronization > following.broadcast': 'UPTODATE',
    'observing.discovery > observing.synchronization': 'newEpoch',
    'observing.synchronization > observing.broadcast': 'UPTODATE',
  },
};

/** The diagram of these servers. Without an observer, OBSERVING is one low row: it has no phases, and its way back shows only when a server takes it. */
export function serverDiagram(
  machine: AnyStateMachine,
  servers: Setup<ProtocolTypes>['processes'],
  { membersChange = false } = {},
): Diagram {
  const arranged: Plan = servers.some(({ kind }) => kind === 'observer')
    ? {
        grids: [withObservers, upright],
        tones: { ...plan.tones, observing: 'era' },
        labels: { ...plan.labels, 'observing > looking': 'losesLeader' },
      }
    : { grids: membersChange ? [wide, upright] : [wide, low, narrow, upright] };
  return diagramOf('server', machine, servers, { ...plan, ...arranged });
}
