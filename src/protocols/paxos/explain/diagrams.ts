import type { Diagram } from '../../../engine/contract/diagram';
import type { Setup } from '../../../engine/kernel/world';
import { diagramOf, type Plan } from '../../shared/diagram';
import type { AnyStateMachine } from '../../shared/machine/read-chart';
import { machines } from '../model/protocol';
import type { Paxos, Role } from '../model/state';

/** The two phases of a ballot, which all variants have. */
export const ballot: Plan = {
  tones: { preparing: 'waiting', proposing: 'era', done: 'good' },
  labels: {
    'down > idle': 'starts',
    'preparing > proposing': 'promises',
    'preparing > waiting': 'refused',
    'proposing > preparing': 'timeout',
    'proposing > waiting': 'refused',
    'waiting > preparing': 'retries',
  },
  causes: { retry: 'timeout', Refused: 'refused', isDone: 'learns', isAhead: 'ahead' },
};

const proposer: Plan = {
  ...ballot,
  grids: [
    `
      idle  preparing  proposing  done
      down  waiting    waiting    .
    `,
  ],
  labels: {
    ...ballot.labels,
    'idle > preparing': 'request',
    'proposing > done': 'accepted',
  },
};

const withMain: Plan = {
  ...ballot,
  grids: [
    `
      asking  asking     leading    leading    .
      idle    preparing  preparing  proposing  done
      down    waiting    waiting    waiting    .
    `,
    `
      down     .          .
      idle     idle       asking
      waiting  preparing  preparing
      waiting  proposing  leading
      .        done       .
    `,
  ],
  labels: {
    ...proposer.labels,
    'idle > asking': 'request',
    'asking > preparing': 'timeout',
    'preparing > leading': 'noValue',
    'leading > proposing': 'request',
  },
};

export const acceptor: Plan = { grids: ['down \n ready'] };

const learner: Plan = {
  grids: ['down \n listening \n informed'],
  tones: { informed: 'good' },
  labels: {
    'down > listening': 'starts',
    'listening > informed': 'learns',
  },
};

/** A diagram for each role. A server has all of them. */
export function diagramsOfRoles(
  charts: Readonly<Record<Role, AnyStateMachine>>,
  processes: Setup<Paxos>['processes'],
  ofProposer: Plan,
): readonly Diagram[] {
  const plans = { proposer: ofProposer, acceptor, learner };
  return (['proposer', 'acceptor', 'learner'] as const).map((role) => {
    const own = processes.filter(({ kind }) => kind === role || kind === 'server');
    return diagramOf(role, charts[role], own, plans[role]);
  });
}

export const diagrams = ({ processes, config }: Setup<Paxos>): readonly Diagram[] =>
  diagramsOfRoles(machines, processes, config.main === null ? proposer : withMain);
