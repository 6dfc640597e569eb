import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import * as acceptor from './acceptor';
import { firstContext } from './first-context';
import type { CommitContext, PaxosCommit } from './state';
import { noteSaved } from './turn';

/** An acceptor stores the vote of each participant. */
export const acceptorMachine = setup({
  types: {} as MachineTypes<PaxosCommit, CommitContext>,
  actions: asActions(newTurn<PaxosCommit, CommitContext>, {
    takeVote: acceptor.takeVote,
    answerBallot: acceptor.answerBallot,
    answerAccept: acceptor.answerAccept,
    noteSaved,
  }),
}).createMachine({
  id: 'acceptor',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'ready',
  on: { synced: { actions: 'noteSaved' } },
  states: {
    ready: {
      meta: { source: 'Gray and Lamport 2006, section 4.1' },
      on: {
        Vote: { actions: 'takeVote' },
        NewBallot: { actions: 'answerBallot' },
        Accept: { actions: 'answerAccept' },
      },
    },
  },
});
