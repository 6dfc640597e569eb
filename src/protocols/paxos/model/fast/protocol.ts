import type { Protocol } from '../../../../engine/kernel/protocol';
import { auditor } from '../invariants';
import { paxos } from '../protocol';
import { behaviourOfRoles } from '../roles';
import { charts } from './charts';
import { rules } from './rules';
import type { FastPaxos } from './state';

/** Fast Paxos: proposers send their values straight to the acceptors, which saves one message delay. */
export const fastPaxos: Protocol<FastPaxos> = {
  id: 'fast-paxos',
  channels: paxos.channels,
  emptyStable: paxos.emptyStable,
  rules,
  auditor,
  ...behaviourOfRoles(charts),
  milestones: ['prepared', 'promised', 'opened', 'collided', 'proposed', 'accepted', 'learned'],
};
