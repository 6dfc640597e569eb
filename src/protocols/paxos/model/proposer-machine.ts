import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../shared/machine/context';
import { afterChange, asActions, asGuards } from '../../shared/machine/implementations';
import { newTurn } from '../../shared/turn';
import { firstContext } from './first-context';
import { hearChosen } from './learner';
import * as proposer from './proposer';
import type { Paxos, PaxosContext } from './state';
import { noteSaved } from './turn';

// The proposer of Fast Paxos has these guards and actions too, and most of these states.

export const proposerGuards = {
  ...asGuards({
    isAhead: proposer.isAhead,
    mustAsk: proposer.mustAsk,
    mayPropose: proposer.mayPropose,
    hasPromises: proposer.hasPromises,
    isCurrent: proposer.isCurrent,
    hasAccepted: proposer.hasAccepted,
  }),
  isDone: afterChange(proposer.isDone),
};

export const proposerActions = {
  noteWish: proposer.noteWish,
  askMain: proposer.askMain,
  hearChosen,
  prepare: proposer.prepare,
  notePromise: proposer.notePromise,
  noteRefusal: proposer.noteRefusal,
  rest: proposer.rest,
  propose: proposer.propose,
  finish: proposer.finish,
  noteAccepted: proposer.noteAccepted,
  backOff: proposer.backOff,
  answerClients: proposer.answerClients,
  noteSaved,
};

/** The proposer gives up its ballot. That is safe at any time (Lamport 2001, section 2.2). */
const refused = { guard: 'isCurrent', target: 'waiting', actions: 'noteRefusal' } as const;

export const proposerStates = {
  idle: {
    meta: { source: 'Lamport 2001, section 2.2' },
    always: { guard: 'isAhead', target: 'preparing' },
    on: {
      request: [
        { guard: 'mustAsk', target: 'asking', actions: 'noteWish' },
        { target: 'preparing', actions: 'noteWish' },
      ],
      // From another proposer, so this one is the main proposer.
      Propose: { target: 'preparing', actions: 'noteWish' },
    },
  },
  asking: {
    meta: { source: 'Lamport 2001, section 2.4' },
    entry: 'askMain',
    always: { guard: 'isDone', target: 'done' },
    // The main proposer can be dead or only slow. Two proposers at once are safe: they can only delay each other.
    on: { Chosen: { actions: 'hearChosen' }, retry: { target: 'preparing' } },
  },
  preparing: {
    meta: { source: 'Lamport 2001, section 2.2, phase 1' },
    entry: 'prepare',
    always: [
      { guard: 'isDone', target: 'done' },
      { guard: 'mayPropose', target: 'proposing' },
      // No value yet. With the promises in hand, the first client needs only phase 2.
      { guard: 'hasPromises', target: 'leading' },
    ],
    on: {
      Promise: { guard: 'isCurrent', actions: 'notePromise' },
      Refused: refused,
      // The messages may be lost. A new ballot is as safe as repeating the old one, and simpler.
      retry: { target: 'preparing', reenter: true },
    },
  },
  leading: {
    meta: { source: 'Lamport 2001, section 2.4' },
    entry: 'rest',
    always: [
      { guard: 'isDone', target: 'done' },
      { guard: 'mayPropose', target: 'proposing' },
    ],
  },
  proposing: {
    meta: { source: 'Lamport 2001, section 2.2, phase 2' },
    entry: 'propose',
    always: [
      { guard: 'isDone', target: 'done' },
      { guard: 'hasAccepted', target: 'done', actions: 'finish' },
    ],
    on: {
      Accepted: { guard: 'isCurrent', actions: 'noteAccepted' },
      Refused: refused,
      // Some acceptors may have accepted the value. The next phase 1 finds out, so nothing is lost.
      retry: { target: 'preparing' },
    },
  },
  waiting: {
    meta: { source: 'Lamport 2001, section 2.4' },
    entry: 'backOff',
    always: { guard: 'isDone', target: 'done' },
    on: { retry: { target: 'preparing' } },
  },
  done: {
    meta: { source: 'Lamport 2001, section 2.3' },
    entry: 'answerClients',
    // A chosen value never changes, so a late client gets it at once.
    on: { request: { actions: ['noteWish', 'answerClients'] } },
  },
} as const;

/** A proposer gets promises for a ballot, and then asks the acceptors to accept a value. */
export const proposerMachine = setup({
  types: {} as MachineTypes<Paxos, PaxosContext>,
  guards: proposerGuards,
  actions: asActions(newTurn<Paxos, PaxosContext>, proposerActions),
}).createMachine({
  id: 'proposer',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'idle',
  on: { synced: { actions: 'noteSaved' }, request: { actions: 'noteWish' }, Propose: { actions: 'noteWish' } },
  states: proposerStates,
});
