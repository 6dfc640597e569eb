import { setup } from 'xstate';
import { initialContext } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import * as book from '../book-participant';
import * as participant from '../participant';
import type { ParticipantContext } from '../state';
import { turnOf } from '../turn';
import {
  anywhere,
  decided,
  ends,
  type ParticipantTypes,
  participantActions,
  participantGuards,
  requests,
  startingIn,
  working,
} from './participant-parts';

/** A Yes to CanCommit is not a promise. */
const questions = {
  CanCommit: [
    { guard: 'couldExecute', target: 'ready', actions: ['takeQuestion', 'answerReady'] },
    { guard: 'isNew', target: 'aborted', actions: ['voteNo', 'noteAborted'] },
  ],
} as const;

const afterwards = {
  ...questions,
  ...requests,
  ...decided({ told: ['doCommit', 'Abort'], asked: ['DECISION-REQUEST'] }),
};

/**
 * A participant of textbook three-phase commit. Before PreCommit its timer aborts, after PreCommit its timer commits.
 * Skeen's protocol is different (skeen-participant.ts).
 */
export const bookParticipant = setup({
  types: {} as ParticipantTypes,
  guards: {
    ...participantGuards,
    ...asGuards({
      couldExecute: participant.couldExecute,
      failsToExecute: book.failsToExecute,
      asksFirst: book.asksFirst,
    }),
  },
  actions: asActions(turnOf<ParticipantContext>, {
    ...participantActions,
    recover: book.recover,
    answerReady: book.answerReady,
    failExecution: book.failExecution,
    readyTimesOut: book.readyTimesOut,
    execute: book.execute,
    acknowledgePreCommit: book.acknowledgePreCommit,
    waitOn: book.waitOn,
    commitByTimer: book.commitByTimer,
  }),
}).createMachine({
  id: 'participant',
  context: ({ input }) => initialContext(participant.firstParticipant(input)),
  initial: 'starting',
  on: anywhere('CanCommit'),
  states: {
    starting: startingIn('prepared'),
    idle: { meta: { source: 'Book: no transaction is known here' }, on: { ...questions, ...requests } },
    working: working(questions),
    ready: {
      meta: { source: 'Book, phase 1: it could; nothing is locked, nothing written. Its timer aborts' },
      on: {
        PreCommit: [
          { guard: 'failsToExecute', target: 'aborted', actions: ['failExecution', 'noteAborted'] },
          { target: 'executing' },
        ],
        Abort: { target: 'aborting' },
        'DECISION-REQUEST': { actions: 'cannotHelp' },
        // The flaw of the book: if the coordinator dies while it sends PreCommit, this participant aborts and those that have
        // PreCommit commit.
        decision: { target: 'aborting', actions: 'readyTimesOut' },
      },
    },
    executing: {
      meta: { source: 'Book, phase 2: takes the lock, executes, writes undo and redo' },
      entry: 'execute',
      always: [{ guard: 'isExecuted', target: 'prepared', actions: 'acknowledgePreCommit' }],
      on: { Abort: { target: 'aborting' }, 'DECISION-REQUEST': { actions: 'cannotHelp' } },
    },
    prepared: {
      meta: { source: 'Book, phase 2: executed and locked. Its timer commits' },
      on: {
        doCommit: { target: 'committing' },
        Abort: { target: 'aborting' },
        'DECISION-REQUEST': { actions: 'cannotHelp' },
        UNCERTAIN: { actions: 'waitOn' },
        decision: [
          { guard: 'asksFirst', actions: 'askDecision' },
          // Another participant can still be without PreCommit. Its timer aborts.
          { target: 'committing', actions: 'commitByTimer' },
        ],
      },
    },
    ...ends,
    committed: {
      meta: { source: 'Book, phase 3: the change stands, the lock is free' },
      on: afterwards,
    },
    aborted: {
      meta: { source: 'Book: the change is undone, the lock is free' },
      on: afterwards,
    },
  },
});
