import type { Protocol } from '../../../../engine/kernel/protocol';
import { auditor } from '../invariants';
import { paxos } from '../protocol';
import { behaviourOfRoles } from '../roles';
import { acceptorMachine } from './acceptor-machine';
import { learnerMachine } from './learner-machine';
import { proposerMachine } from './proposer-machine';
import { rules } from './rules';
import type { FastPaxos } from './state';

/** The machine of each role. A process can have several. */
export const machines = { proposer: proposerMachine, acceptor: acceptorMachine, learner: learnerMachine };

/** Fast Paxos: proposers send their values straight to the acceptors, which saves one message delay. */
export const fastPaxos: Protocol<FastPaxos> = {
  id: 'fast-paxos',
  channels: paxos.channels,
  emptyStable: paxos.emptyStable,
  rules,
  auditor,
  ...behaviourOfRoles(machines),
  milestones: ['prepared', 'promised', 'opened', 'collided', 'proposed', 'accepted', 'learned'],
};
