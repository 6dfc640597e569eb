import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../shared/machine/context';
import { afterChange, asActions } from '../../shared/machine/implementations';
import { newTurn } from '../../shared/turn';
import { firstContext } from './first-context';
import { hearAccepted, hearChosen, isDecided, passOn } from './learner';
import * as proposer from './proposer';
import type { Paxos, PaxosContext } from './state';

// The learner of Fast Paxos shares these.

export const learnerGuards = { isDone: afterChange(proposer.isDone), isDecided: afterChange(isDecided) };
export const learnerActions = { passOn, hearAccepted, hearChosen };
export const learnerStates = {
  listening: {
    meta: { source: 'Lamport 2001, section 2.3' },
    always: [
      // Another process can report the value before this learner has counted a quorum.
      { guard: 'isDone', target: 'informed' },
      { guard: 'isDecided', target: 'informed', actions: 'passOn' },
    ],
    on: { Accepted: { actions: 'hearAccepted' }, Chosen: { actions: 'hearChosen' } },
  },
  informed: { meta: { source: 'Lamport 2001, section 2.3' } },
} as const;

/** A learner finds out which value a quorum has accepted. */
export const learnerMachine = setup({
  types: {} as MachineTypes<Paxos, PaxosContext>,
  guards: learnerGuards,
  actions: asActions(newTurn<Paxos, PaxosContext>, learnerActions),
}).createMachine({
  id: 'learner',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'listening',
  states: learnerStates,
});
