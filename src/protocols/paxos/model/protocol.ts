import type { Protocol } from '../../../engine/kernel/protocol';
import { acceptorMachine } from './acceptor-machine';
import { auditor } from './invariants';
import { learnerMachine } from './learner-machine';
import { losses } from './losses';
import { proposerMachine } from './proposer-machine';
import { behaviourOfRoles } from './roles';
import { rules } from './rules';
import type { Paxos } from './state';
import { writable } from './written';

/** The machine of each role. A process can have several. */
export const machines = { proposer: proposerMachine, acceptor: acceptorMachine, learner: learnerMachine };

/** Basic Paxos: the processes choose one value. */
export const paxos: Protocol<Paxos> = {
  id: 'paxos',
  channels: {},
  rules,
  writable,
  milestones: ['prepared', 'promised', 'proposed', 'accepted', 'learned'],
  auditor,
  ...behaviourOfRoles(machines),
  losses,
  emptyStable: () => ({ used: 0, promised: 0, accepted: null, earlier: [] }),
};
