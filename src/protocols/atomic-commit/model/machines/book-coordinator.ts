import { setup } from 'xstate';
import { initialContext } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import * as coordinator from '../coordinator';
import * as precommit from '../precommit';
import type { CoordinatorContext } from '../state';
import { turnOf } from '../turn';
import {
  anywhere,
  type CoordinatorTypes,
  coordinatorActions,
  coordinatorGuards,
  countingVotes,
  deciding,
  ending,
  open,
  takingInto,
  telling,
} from './coordinator-parts';

/** The book does not repeat a lost decision. With `recovery: ask`, our coordinator does. */
const tellingOnce = {
  ...telling,
  on: {
    ...telling.on,
    acks: [
      { guard: 'repeats', actions: 'repeatDecision' },
      { target: 'ended', actions: 'stopWaiting' },
    ],
  },
} as const;

/**
 * The coordinator of textbook three-phase commit: CanCommit, PreCommit, doCommit, and abort on every timeout. Skeen's
 * protocol is different (skeen-coordinator.ts).
 */
export const bookCoordinator = setup({
  types: {} as CoordinatorTypes,
  guards: {
    ...coordinatorGuards,
    ...asGuards({
      mustAsk: precommit.mustAsk,
      isAllAcknowledged: coordinator.isAllAcknowledged,
      repeats: coordinator.repeats,
    }),
  },
  actions: asActions(turnOf<CoordinatorContext>, {
    ...coordinatorActions,
    sendPreCommit: precommit.sendPreCommit,
    countPreCommitAck: precommit.countPreCommitAck,
    missAcks: precommit.missAcks,
    stopWaiting: coordinator.stopWaiting,
    askParticipants: precommit.askParticipants,
    adopt: precommit.adopt,
    keepSilent: coordinator.keepSilent,
  }),
}).createMachine({
  id: 'coordinator',
  context: ({ input }) => initialContext(coordinator.firstCoordinator(input)),
  initial: 'starting',
  on: anywhere,
  states: {
    starting: {
      meta: {
        source: 'the book has no rule for a restart; this is a choice: what is not decided is aborted, or asked for',
      },
      always: [
        { guard: 'hasOpenCommit', target: 'doCommit', actions: 'recoverDecision' },
        { guard: 'hasOpenAbort', target: 'aborted', actions: 'recoverDecision' },
        { guard: 'mustAsk', target: 'recovering' },
        { guard: 'hasBegun', target: 'aborting', actions: 'recoverUndecided' },
        { target: 'initial' },
      ],
    },
    initial: { meta: { source: 'Book: no transaction yet' }, on: takingInto('canCommit') },
    canCommit: {
      meta: { source: 'Book, phase 1: could you? A Yes binds to nothing, and nothing is locked' },
      always: [
        { guard: 'mustAbort', target: 'aborting' },
        { guard: 'mayCommit', target: 'preCommit' },
      ],
      ...countingVotes,
    },
    preCommit: {
      meta: { source: 'Book, phase 2: execute. A No or a missing acknowledgement aborts (Skeen 1981 would commit)' },
      entry: 'sendPreCommit',
      always: [
        // A No is still possible here, because a Yes to CanCommit promised nothing.
        { guard: 'mustAbort', target: 'aborting' },
        { guard: 'isAllAcknowledged', target: 'committing' },
      ],
      on: {
        ...open,
        ACK: { actions: 'countPreCommitAck' },
        VOTE: { actions: 'countVote' },
        // If the coordinator dies before this abort arrives, participants with PreCommit commit by their timers.
        acks: { target: 'aborting', actions: 'missAcks' },
      },
    },
    ...deciding('doCommit'),
    doCommit: { meta: { source: 'Book, phase 3: all have executed, commit' }, ...tellingOnce },
    aborted: { meta: { source: 'Book: Abort; those who have executed roll back and acknowledge' }, ...tellingOnce },
    recovering: {
      meta: { source: 'not in the book: a coordinator that asks before it decides (recovery: ask)' },
      entry: 'askParticipants',
      on: {
        decision: { actions: 'askParticipants' },
        doCommit: { target: 'committing', actions: 'adopt' },
        Abort: { target: 'aborting', actions: 'adopt' },
        'DECISION-REQUEST': { actions: 'keepSilent' },
      },
    },
    ended: { meta: { source: 'Book: all acknowledgements are in' }, ...ending('canCommit') },
  },
});
