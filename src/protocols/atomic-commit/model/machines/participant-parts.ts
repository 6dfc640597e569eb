import type { MachineTypes } from '../../../shared/machine/context';
import { asGuards } from '../../../shared/machine/implementations';
import { answerForeign } from '../foreign';
import * as participant from '../participant';
import type { AddressedEvent, AtomicCommit, ParticipantContext } from '../state';
import { noteDurable, sendNext } from '../turn';

export type ParticipantTypes = MachineTypes<AtomicCommit, ParticipantContext, AddressedEvent>;

/** The guards and actions that all participants have. */
export const participantGuards = asGuards({
  isNew: participant.isNew,
  isOpen: participant.isOpen,
  hasCommitted: participant.hasCommitted,
  hasAborted: participant.hasAborted,
  isBegin: participant.isBegin,
  isExecuted: participant.isExecuted,
  isDecisionDurable: participant.isDecisionDurable,
});
export const participantActions = {
  sendNext,
  noteDurable,
  answerForeign,
  takeRequest: participant.takeRequest,
  takeQuestion: participant.takeQuestion,
  voteNo: participant.voteNo,
  noteAborted: participant.noteAborted,
  begin: participant.begin,
  giveUpWaiting: participant.giveUpWaiting,
  cannotHelp: participant.cannotHelp,
  askDecision: participant.askDecision,
  writeCommit: participant.writeCommit,
  finishCommit: participant.finishCommit,
  writeAbort: participant.writeAbort,
  finishAbort: participant.finishAbort,
  hearAgain: participant.hearAgain,
  tellDecision: participant.tellDecision,
};

/** The message that begins a transaction, in two-phase and in three-phase commit. */
type QuestionName = 'QUERY-TO-COMMIT' | 'CanCommit';

/** The default transitions of every state. */
export const anywhere = (question: QuestionName) =>
  ({
    send: { actions: 'sendNext' },
    synced: { actions: 'noteDurable' },
    foreign: { actions: 'answerForeign' },
    request: { actions: 'takeRequest' },
    // A new transaction begins while this one is open. The participant votes No on it.
    [question]: { guard: 'isNew', actions: 'answerForeign' },
  }) as const;

/** In two-phase commit and in Skeen's protocol, a participant executes before it votes Yes. */
export const executesFor = (question: QuestionName) =>
  ({
    [question]: [
      { guard: 'canExecute', target: 'executing', actions: 'takeQuestion' },
      { guard: 'isNew', target: 'aborted', actions: ['voteNo', 'noteAborted'] },
    ],
  }) as const;

/** Only between two transactions. In other states, `begin` gets the answer `BUSY`. */
export const requests = {
  request: [{ guard: 'isBegin', target: 'working', actions: 'begin' }, { actions: 'takeRequest' }],
} as const;

/** A participant that has decided answers questions and keeps its decision. `told` are decisions, `asked` are questions. */
export const decided = ({ told, asked }: { readonly told: readonly string[]; readonly asked: readonly string[] }) => ({
  ...Object.fromEntries(told.map((name) => [name, { actions: 'hearAgain' }] as const)),
  ...Object.fromEntries(asked.map((name) => [name, { actions: 'tellDecision' }] as const)),
});

/** After a restart, the log shows the state. `open` is the state of a participant in doubt. */
export const startingIn = (open: string) =>
  ({
    meta: { source: 'BHG 7.4 and 7.5, recovery of a participant: its log says where it was' },
    always: [
      { guard: 'isOpen', target: open, actions: 'recover' },
      { guard: 'hasCommitted', target: 'committed' },
      { guard: 'hasAborted', target: 'aborted' },
      { target: 'idle' },
    ],
  }) as const;

export const working = <Q extends object>(question: Q) =>
  ({
    meta: { source: 'BHG 7.4: the client has done its work here; until it votes a participant may abort alone' },
    on: { ...question, question: { target: 'aborted', actions: ['giveUpWaiting', 'noteAborted'] } },
  }) as const;

/** Writes the decision to disk before it acts on it, unless the outcome is presumed. */
export const ends = {
  committing: {
    meta: { source: 'BHG 7.4: commit record; R* 1986 says where it is forced' },
    entry: 'writeCommit',
    // `writeCommit` only starts the write. The guard holds after `synced`, so the acknowledgement never leaves too early.
    always: [{ guard: 'isDecisionDurable', target: 'committed', actions: 'finishCommit' }],
  },
  aborting: {
    meta: { source: 'BHG 7.4: abort record; R* 1986 says where it is forced' },
    entry: 'writeAbort',
    always: [{ guard: 'isDecisionDurable', target: 'aborted', actions: 'finishAbort' }],
  },
} as const;
