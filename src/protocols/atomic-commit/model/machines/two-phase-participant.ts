import { setup } from 'xstate';
import { initialContext } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import * as heuristic from '../heuristic';
import * as participant from '../participant';
import type { ParticipantContext } from '../state';
import { turnOf } from '../turn';
import {
  anywhere,
  decided,
  ends,
  executesFor,
  type ParticipantTypes,
  participantActions,
  participantGuards,
  requests,
  startingIn,
  working,
} from './participant-parts';

const questions = executesFor('QUERY-TO-COMMIT');
const afterwards = {
  ...questions,
  ...requests,
  ...decided({ told: ['COMMIT', 'ROLLBACK'], asked: ['DECISION-REQUEST'] }),
};

/** A participant of two-phase commit. Compare it with the figure in BHG 7.4, or with Gray 1978, section 5.8.3. */
export const twoPhaseParticipant = setup({
  types: {} as ParticipantTypes,
  guards: {
    ...participantGuards,
    ...asGuards({
      canExecute: participant.canExecute,
      commitsAlone: heuristic.commitsAlone,
      abortsAlone: heuristic.abortsAlone,
    }),
  },
  actions: asActions(turnOf<ParticipantContext>, {
    ...participantActions,
    recover: participant.recover,
    prepare: participant.prepare,
    voteYes: participant.voteYes,
    abortForPeer: participant.abortForPeer,
    stayInDoubt: participant.stayInDoubt,
    decidesAlone: heuristic.decidesAlone,
  }),
}).createMachine({
  id: 'participant',
  context: ({ input }) => initialContext(participant.firstParticipant(input)),
  initial: 'starting',
  on: anywhere('QUERY-TO-COMMIT'),
  states: {
    starting: startingIn('prepared'),
    idle: { meta: { source: 'BHG 7.4: no transaction is known here' }, on: { ...questions, ...requests } },
    working: working(questions),
    executing: {
      meta: { source: 'BHG 7.4: undo, redo and the promise go to disk before Yes' },
      entry: 'prepare',
      // `prepare` only starts the write. The guard holds after `synced`, so Yes never leaves before its record is on disk.
      always: [{ guard: 'isExecuted', target: 'prepared', actions: 'voteYes' }],
      on: {
        // Another participant can vote No before this one is ready.
        ROLLBACK: { target: 'aborting' },
        'DECISION-REQUEST': { target: 'aborted', actions: ['abortForPeer', 'noteAborted'] },
      },
    },
    prepared: {
      meta: { source: 'BHG 7.4: the uncertainty period. Locked, in doubt, and never decides alone' },
      on: {
        COMMIT: { target: 'committing' },
        ROLLBACK: { target: 'aborting' },
        'DECISION-REQUEST': { actions: 'cannotHelp' },
        UNCERTAIN: { actions: 'stayInDoubt' },
        decision: [
          // The first two apply only without the rule `in-doubt-waits`. They end the wait, but the guess can be wrong.
          { guard: 'commitsAlone', target: 'committing', actions: 'decidesAlone' },
          { guard: 'abortsAlone', target: 'aborting', actions: 'decidesAlone' },
          { actions: 'askDecision' },
        ],
      },
    },
    ...ends,
    committed: {
      meta: { source: 'BHG 7.4: the change stands, the lock is free' },
      on: afterwards,
    },
    aborted: {
      meta: { source: 'BHG 7.4: the change is undone, the lock is free' },
      on: afterwards,
    },
  },
});
