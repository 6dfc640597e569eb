import type { MachineTypes } from '../../../shared/machine/context';
import { afterChange, asGuards } from '../../../shared/machine/implementations';
import * as coordinator from '../coordinator';
import type { AddressedEvent, AtomicCommit, CoordinatorContext } from '../state';
import { noteDurable, sendNext } from '../turn';

export type CoordinatorTypes = MachineTypes<AtomicCommit, CoordinatorContext, AddressedEvent>;

/** The guards and actions that all coordinators have. */
export const coordinatorGuards = {
  ...asGuards({
    isTransfer: coordinator.isTransfer,
    hasOpenCommit: coordinator.hasOpenCommit,
    hasOpenAbort: coordinator.hasOpenAbort,
    hasBegun: coordinator.hasBegun,
    isDecisionDurable: coordinator.isDecisionDurable,
    mayForget: coordinator.mayForget,
    hasQueued: coordinator.hasQueued,
  }),
  mustAbort: afterChange(coordinator.mustAbort),
  mayCommit: afterChange(coordinator.mayCommit),
};
export const coordinatorActions = {
  sendNext,
  noteDurable,
  answerFromLog: coordinator.answerFromLog,
  queueTransfer: coordinator.queueTransfer,
  refuseRequest: coordinator.refuseRequest,
  recoverDecision: coordinator.recoverDecision,
  recoverUndecided: coordinator.recoverUndecided,
  beginTransaction: coordinator.beginTransaction,
  keepOpen: coordinator.keepOpen,
  askEveryone: coordinator.askEveryone,
  countVote: coordinator.countVote,
  missVotes: coordinator.missVotes,
  decideCommit: coordinator.decideCommit,
  announce: coordinator.announce,
  decideAbort: coordinator.decideAbort,
  forget: coordinator.forget,
  countAck: coordinator.countAck,
  repeatDecision: coordinator.repeatDecision,
  tellDecision: coordinator.tellDecision,
  beginQueued: coordinator.beginQueued,
};

/** The default transitions of every state. */
export const anywhere = {
  send: { actions: 'sendNext' },
  synced: { actions: 'noteDurable' },
  foreign: { actions: 'answerFromLog' },
  'DECISION-REQUEST': { actions: 'answerFromLog' },
  request: [{ guard: 'isTransfer', actions: 'queueTransfer' }, { actions: 'refuseRequest' }],
} as const;

/** A coordinator without a transaction starts the next one. */
export const takingInto = (first: string) =>
  ({
    request: [{ guard: 'isTransfer', target: first, actions: 'beginTransaction' }, { actions: 'refuseRequest' }],
  }) as const;

/** Before the decision, a participant that asks must wait. */
export const open = { 'DECISION-REQUEST': { actions: 'keepOpen' } } as const;

/** Phase one: asks all participants and counts votes until all have arrived or the time is over. */
export const countingVotes = {
  entry: 'askEveryone',
  on: { ...open, VOTE: { actions: 'countVote' }, votes: { target: 'aborting', actions: 'missVotes' } },
} as const;

/** Repeats the decision until no participant needs it. */
export const telling = {
  always: [{ guard: 'mayForget', target: 'ended', actions: 'forget' }],
  on: {
    ACKNOWLEDGMENT: { actions: 'countAck' },
    acks: { actions: 'repeatDecision' },
    'DECISION-REQUEST': { actions: 'tellDecision' },
  },
} as const;

/** Writes the decision to disk before it sends the first message. `told` is the state after a commit. */
export const deciding = (told: string) =>
  ({
    committing: {
      meta: { source: 'BHG 7.4: the commit record on disk is the commit point of the whole transaction' },
      entry: 'decideCommit',
      always: [{ guard: 'isDecisionDurable', target: told, actions: 'announce' }],
      // A crash can still erase the decision, so a participant that asks must wait.
      on: open,
    },
    aborting: {
      meta: { source: 'BHG 7.4: abort record; R* 1986 says where there is one' },
      entry: 'decideAbort',
      always: [{ guard: 'isDecisionDurable', target: 'aborted', actions: 'announce' }],
      on: open,
    },
  }) as const;

/** The transaction is over. The next one starts in the state `first`. */
export const ending = (first: string) =>
  ({
    always: [{ guard: 'hasQueued', target: first, actions: 'beginQueued' }],
    on: takingInto(first),
  }) as const;
