import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { answerPrepare } from '../acceptor';
import { hearAccepted } from '../learner';
import { noteSaved } from '../turn';
import { answerFastAccept, hearOwn, recoverAlone, openBallot as takeAny, takeValue } from './acceptor';
import { firstContext } from './first-context';
import type { FastContext, FastPaxos } from './state';

/** In a fast ballot, an acceptor accepts the first value that any proposer sends. */
export const acceptorMachine = setup({
  types: {} as MachineTypes<FastPaxos, FastContext>,
  actions: asActions(newTurn<FastPaxos, FastContext>, {
    answerPrepare,
    answerAccept: answerFastAccept,
    takeAny,
    takeValue,
    hearAccepted,
    recoverAlone,
    hearOwn,
    noteSaved,
  }),
}).createMachine({
  id: 'acceptor',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'ready',
  states: {
    ready: {
      meta: { source: 'Lamport 2006, “Fast Paxos”, phases 1b and 2b' },
      on: {
        Prepare: { actions: 'answerPrepare' },
        Accept: { actions: 'answerAccept' },
        Any: { actions: 'takeAny' },
        Propose: { actions: 'takeValue' },
        Accepted: { actions: ['hearAccepted', 'recoverAlone'] },
        // `hearOwn` reads `durable`, which `noteSaved` updates.
        synced: { actions: ['noteSaved', 'hearOwn', 'recoverAlone'] },
      },
    },
  },
});
