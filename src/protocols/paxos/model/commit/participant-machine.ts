import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { firstContext } from './first-context';
import * as leader from './leader';
import * as participant from './participant';
import type { CommitContext, PaxosCommit } from './state';
import { noteSaved } from './turn';

const outcomes = [
  { guard: 'hasCommitted', target: 'committed' },
  { guard: 'hasAborted', target: 'aborted' },
] as const;

/** A resource manager. Its states are those of figure 1 in the paper. */
export const participantMachine = setup({
  types: {} as MachineTypes<PaxosCommit, CommitContext>,
  guards: asGuards({
    hasCommitted: participant.hasCommitted,
    hasAborted: participant.hasAborted,
    isPrepared: participant.isPrepared,
  }),
  actions: asActions(newTurn<PaxosCommit, CommitContext>, {
    takeRequest: participant.takeRequest,
    vote: participant.vote,
    hearCommit: participant.hearCommit,
    hearAbort: participant.hearAbort,
    waitForOutcome: participant.waitForOutcome,
    hearAccepted: leader.hearAccepted,
    hearVotes: participant.hearVotes,
    askNextLeader: participant.askNextLeader,
    unlock: participant.unlock,
    noteSaved,
  }),
}).createMachine({
  id: 'participant',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'working',
  on: { synced: { actions: 'noteSaved' }, request: { actions: 'takeRequest' } },
  states: {
    working: {
      meta: { source: 'Gray and Lamport 2006, section 2, figure 1' },
      // After a restart too: the disk shows which state the participant had reached.
      always: [...outcomes, { guard: 'isPrepared', target: 'prepared' }],
      on: {
        Prepare: { actions: 'vote' },
        Commit: { actions: 'hearCommit' },
        Abort: { actions: 'hearAbort' },
      },
    },
    prepared: {
      meta: { source: 'Gray and Lamport 2006, section 2, figure 1' },
      entry: 'waitForOutcome',
      always: outcomes,
      on: {
        // Only in the faster variant, where the acceptors tell the participants too.
        Accepted: { actions: ['hearAccepted', 'hearVotes'] },
        Commit: { actions: 'hearCommit' },
        Abort: { actions: 'hearAbort' },
        patience: { actions: 'askNextLeader' },
      },
    },
    committed: { meta: { source: 'Gray and Lamport 2006, section 2, figure 1' }, entry: 'unlock' },
    aborted: { meta: { source: 'Gray and Lamport 2006, section 2, figure 1' }, entry: 'unlock' },
  },
});
