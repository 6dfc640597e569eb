import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../shared/machine/context';
import { asActions } from '../../shared/machine/implementations';
import { newTurn } from '../../shared/turn';
import { answerAccept, answerPrepare } from './acceptor';
import { firstContext } from './first-context';
import type { Paxos, PaxosContext } from './state';
import { noteSaved } from './turn';

/** An acceptor promises and accepts. It answers once its disk has what the answer says. */
export const acceptorMachine = setup({
  types: {} as MachineTypes<Paxos, PaxosContext>,
  actions: asActions(newTurn<Paxos, PaxosContext>, { answerPrepare, answerAccept, noteSaved }),
}).createMachine({
  id: 'acceptor',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'ready',
  on: { synced: { actions: 'noteSaved' } },
  states: {
    // An acceptor has no other states. Its disk decides what it may answer.
    ready: {
      meta: { source: 'Lamport 2001, section 2.2' },
      on: { Prepare: { actions: 'answerPrepare' }, Accept: { actions: 'answerAccept' } },
    },
  },
});
