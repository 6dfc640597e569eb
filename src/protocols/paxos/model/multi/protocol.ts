import type { Protocol } from '../../../../engine/kernel/protocol';
import { behaviourOf } from '../../../shared/machine/step';
import { auditor } from './invariants';
import { rules } from './rules';
import { serverMachine } from './server-machine';
import { noSlots } from './slots';
import type { MultiPaxos } from './state';

/** Multi-Paxos: one value for each slot of a log, and one phase 1 for all of them. */
export const multiPaxos: Protocol<MultiPaxos> = {
  id: 'multi-paxos',
  channels: {},
  rules,
  milestones: ['prepared', 'leads', 'accepted', 'chosen', 'steppedDown'],
  auditor,
  ...behaviourOf<MultiPaxos>(serverMachine),
  emptyStable: () => ({ used: 0, promised: 0, slots: noSlots }),
};
