import type { Diagram } from '../../../../engine/contract/diagram';
import type { Setup } from '../../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../../shared/diagram';
import { serverMachine } from '../../model/multi/server-machine';
import type { MultiPaxos } from '../../model/multi/state';

const server: Plan = {
  grids: [
    `
      down  following  preparing  leading
      .     following  .          leading
    `,
  ],
  tones: { following: 'era', preparing: 'waiting', leading: 'era' },
  labels: {
    'down > following': 'starts',
    'following > preparing': 'silence',
    'preparing > preparing': 'timeout',
    'preparing > leading': 'promises',
    'preparing > following': 'newerBallot',
    'leading > following': 'newerBallot',
  },
  causes: { request: 'request', Refused: 'refused', isNextDue: 'request' },
};

export const diagrams = ({ processes }: Setup<MultiPaxos>): readonly Diagram[] => [
  diagramOf('server', serverMachine, processes, server),
];
