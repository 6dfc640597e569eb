import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { firstContext } from './first-context';
import * as leader from './leader';
import type { CommitContext, PaxosCommit } from './state';
import { noteSaved } from './turn';

const decisions = [
  { guard: 'isInformed', target: 'decided' },
  { guard: 'isDecided', target: 'decided', actions: 'announce' },
] as const;
const refused = { guard: 'isCurrent', target: 'waiting', actions: 'noteRefusal' } as const;

/** The coordinator, or an acceptor that replaces it with a new ballot. */
export const leaderMachine = setup({
  types: {} as MachineTypes<PaxosCommit, CommitContext>,
  guards: asGuards({
    isInformed: leader.isInformed,
    isDecided: leader.isDecided,
    isDirect: leader.isDirect,
    isFirstVote: leader.isFirstVote,
    hasPromises: leader.hasPromises,
    isCurrent: leader.isCurrent,
  }),
  actions: asActions(newTurn<PaxosCommit, CommitContext>, {
    hearAccepted: leader.hearAccepted,
    learnCommit: leader.learnCommit,
    learnAbort: leader.learnAbort,
    announce: leader.announce,
    askForVotes: leader.askForVotes,
    waitForAnswers: leader.waitForAnswers,
    prepare: leader.prepare,
    notePromise: leader.notePromise,
    noteRefusal: leader.noteRefusal,
    propose: leader.propose,
    backOff: leader.backOff,
    rest: leader.rest,
    tellOutcome: leader.tellOutcome,
    noteSaved,
  }),
}).createMachine({
  id: 'leader',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'idle',
  on: {
    synced: { actions: 'noteSaved' },
    Accepted: { actions: 'hearAccepted' },
    Commit: { actions: 'learnCommit' },
    Abort: { actions: 'learnAbort' },
  },
  states: {
    idle: {
      meta: { source: 'Gray and Lamport 2006, section 4.2' },
      always: decisions,
      on: {
        BeginCommit: [
          // In the faster variant, the participants count the votes themselves. So the coordinator does not wait for them.
          { guard: 'isDirect', actions: 'askForVotes' },
          { target: 'collecting', actions: 'askForVotes' },
        ],
        Vote: { guard: 'isFirstVote', target: 'collecting', actions: 'askForVotes' },
        // A participant has waited too long. Several leaders at once are safe, because each has its own ballots.
        Finish: { target: 'preparing' },
      },
    },
    collecting: {
      meta: { source: 'Gray and Lamport 2006, section 4.2, ballot 0' },
      entry: 'waitForAnswers',
      always: decisions,
      // A vote is missing. Phase 1 finds the votes that acceptors have, and the leader aborts the rest.
      on: { retry: { target: 'preparing' } },
    },
    preparing: {
      meta: { source: 'Gray and Lamport 2006, section 4.1, phase 1' },
      entry: 'prepare',
      always: [...decisions, { guard: 'hasPromises', target: 'proposing' }],
      on: {
        Promise: { guard: 'isCurrent', actions: 'notePromise' },
        Refused: refused,
        retry: { target: 'preparing', reenter: true },
      },
    },
    proposing: {
      meta: { source: 'Gray and Lamport 2006, section 4.1, phase 2' },
      entry: 'propose',
      always: decisions,
      on: { Refused: refused, retry: { target: 'preparing' } },
    },
    waiting: {
      meta: { source: 'Gray and Lamport 2006, section 4.1' },
      entry: 'backOff',
      always: decisions,
      on: { retry: { target: 'preparing' } },
    },
    decided: {
      meta: { source: 'Gray and Lamport 2006, section 4.1' },
      entry: 'rest',
      on: { Finish: { actions: 'tellOutcome' } },
    },
  },
});
