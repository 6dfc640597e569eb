import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { learnerActions, learnerGuards, learnerStates } from '../learner-machine';
import { firstContext } from './first-context';
import type { FastContext, FastPaxos } from './state';

/** The learner of Paxos, with the context of Fast Paxos. */
export const learnerMachine = setup({
  types: {} as MachineTypes<FastPaxos, FastContext>,
  guards: learnerGuards,
  actions: asActions(newTurn<FastPaxos, FastContext>, learnerActions),
}).createMachine({
  id: 'learner',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'listening',
  states: learnerStates,
});
