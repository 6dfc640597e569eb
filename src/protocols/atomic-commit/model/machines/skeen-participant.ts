import { setup } from 'xstate';
import { initialContext } from '../../../shared/machine/context';
import { afterChange, asActions, asGuards } from '../../../shared/machine/implementations';
import * as participant from '../participant';
import type { ParticipantContext } from '../state';
import * as termination from '../termination';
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

const questions = executesFor('CanCommit');
const afterwards = {
  ...questions,
  ...requests,
  ...decided({ told: ['doCommit', 'Abort'], asked: ['DECISION-REQUEST', 'TERMINATE', 'STATE-REQUEST'] }),
};

/** After a total failure, the last processes to fail decide once they have restarted. */
const decidesAsLast = [
  { guard: 'lastCommit', target: 'committing', actions: 'decideAsLast' },
  { guard: 'lastAbort', target: 'aborting', actions: 'decideAsLast' },
] as const;

/**
 * A participant waits for the coordinator or its backup. The states w and p handle the same events. But a backup
 * concludes different things from them (TR3 and TR4).
 */
const waits = {
  doCommit: { guard: 'isHeeded', target: 'committing' },
  Abort: { guard: 'isHeeded', target: 'aborting' },
  PreCommit: { guard: 'isHeeded', target: 'precommitted', actions: 'becomeCommittable' },
  'DECISION-REQUEST': { actions: 'cannotHelp' },
  UNCERTAIN: [...decidesAsLast, { actions: 'noteReturned' }],
  TERMINATE: { guard: 'takesPart', target: 'leading' },
  'STATE-REQUEST': { guard: 'isNewestBackup', actions: 'tellState' },
  decision: [
    ...decidesAsLast,
    // A restarted participant must not lead: it does not know what the others did while it was down.
    { guard: 'mustAsk', actions: 'askDecision' },
    { guard: 'decidesFromLog', target: 'aborting', actions: 'decideFromLog' },
    { guard: 'shallLead', target: 'leading' },
    { actions: 'seekBackup' },
  ],
} as const;

/** A leader obeys a newer backup, and notes the participants that have already decided. */
const leads = {
  'STATE-REQUEST': [
    // A former leader returns to the state that it reports to the new one.
    { guard: 'isNewestToCommittable', target: 'precommitted', actions: 'tellState' },
    { guard: 'isNewestBackup', target: 'uncertain', actions: 'tellState' },
  ],
  doCommit: { actions: 'noteDecided' },
  Abort: { actions: 'noteDecided' },
} as const;

/** A participant of Skeen's three-phase commit, with its termination protocol (Skeen 1981; BHG 7.5). */
export const skeenParticipant = setup({
  types: {} as ParticipantTypes,
  guards: {
    ...participantGuards,
    ...asGuards({
      canExecute: participant.canExecute,
      isHeeded: termination.isHeeded,
      lastCommit: termination.lastCommit,
      lastAbort: termination.lastAbort,
      takesPart: termination.takesPart,
      isNewestBackup: termination.isNewestBackup,
      mustAsk: termination.mustAsk,
      decidesFromLog: termination.decidesFromLog,
      shallLead: termination.shallLead,
      isNewestToCommittable: termination.isNewestToCommittable,
      isSpread: termination.isSpread,
    }),
    concludesAbort: afterChange(termination.concludesAbort),
    concludesCommit: afterChange(termination.concludesCommit),
    concludesPrecommit: afterChange(termination.concludesPrecommit),
  },
  actions: asActions(turnOf<ParticipantContext>, {
    ...participantActions,
    recover: termination.recover,
    prepare: participant.prepare,
    voteYes: participant.voteYes,
    abortForPeer: participant.abortForPeer,
    becomeCommittable: termination.becomeCommittable,
    decideAsLast: termination.decideAsLast,
    noteReturned: termination.noteReturned,
    tellState: termination.tellState,
    decideFromLog: termination.decideFromLog,
    seekBackup: termination.seekBackup,
    askStates: termination.askStates,
    conclude: termination.conclude,
    noteDecided: termination.noteDecided,
    noteState: termination.noteState,
    stopAsking: termination.stopAsking,
    spreadPreCommit: termination.spreadPreCommit,
    noteAck: termination.noteAck,
    tellPeers: termination.tellPeers,
  }),
}).createMachine({
  id: 'participant',
  context: ({ input }) => initialContext(participant.firstParticipant(input)),
  initial: 'starting',
  on: anywhere('CanCommit'),
  states: {
    starting: startingIn('uncertain'),
    idle: { meta: { source: 'Skeen 1981, state q' }, on: { ...questions, ...requests } },
    working: working(questions),
    executing: {
      meta: { source: 'BHG 7.5: executes and prepares with the vote, as in two-phase commit' },
      entry: 'prepare',
      always: [{ guard: 'isExecuted', target: 'uncertain', actions: 'voteYes' }],
      on: {
        Abort: { target: 'aborting' },
        // It has not voted yet. So no process can have committed, and an abort ends the doubt of the others (TR1).
        'DECISION-REQUEST': { target: 'aborted', actions: ['abortForPeer', 'noteAborted'] },
        TERMINATE: { target: 'aborted', actions: ['abortForPeer', 'noteAborted'] },
        'STATE-REQUEST': { target: 'aborted', actions: ['abortForPeer', 'noteAborted'] },
      },
    },
    uncertain: {
      meta: { source: 'Skeen 1981, state w: locked, and nobody may have committed yet' },
      on: waits,
    },
    precommitted: {
      meta: { source: 'Skeen 1981, state p: all have voted Yes; commits only once nobody is uncertain' },
      on: waits,
    },
    leading: {
      meta: { source: 'BHG 7.5, termination protocol: the new coordinator asks for states, then TR1 to TR4' },
      entry: 'askStates',
      always: [
        { guard: 'concludesAbort', target: 'aborting', actions: 'conclude' },
        { guard: 'concludesCommit', target: 'committing', actions: 'conclude' },
        { guard: 'concludesPrecommit', target: 'spreading', actions: 'conclude' },
      ],
      on: { ...leads, STATE: { actions: 'noteState' }, termination: { actions: 'stopAsking' } },
    },
    spreading: {
      meta: { source: 'BHG 7.5, TR4: PreCommit to the uncertain ones, then commit; who does not answer is dead' },
      entry: 'spreadPreCommit',
      always: [{ guard: 'isSpread', target: 'committing' }],
      on: { ...leads, ACK: { actions: 'noteAck' }, termination: { target: 'committing' } },
    },
    committing: {
      ...ends.committing,
      always: [{ guard: 'isDecisionDurable', target: 'committed', actions: ['finishCommit', 'tellPeers'] }],
    },
    committed: {
      meta: { source: 'Skeen 1981, state c: the change stands, the lock is free' },
      on: afterwards,
    },
    aborting: {
      ...ends.aborting,
      always: [{ guard: 'isDecisionDurable', target: 'aborted', actions: ['finishAbort', 'tellPeers'] }],
    },
    aborted: {
      meta: { source: 'Skeen 1981, state a: the change is undone, the lock is free' },
      on: afterwards,
    },
  },
});
