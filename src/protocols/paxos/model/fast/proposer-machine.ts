import { setup } from 'xstate';
import { initialContext, type MachineTypes } from '../../../shared/machine/context';
import { afterChange, asActions, asGuards } from '../../../shared/machine/implementations';
import { newTurn } from '../../../shared/turn';
import { hearAccepted, passOn } from '../learner';
import { proposerActions, proposerGuards, proposerStates } from '../proposer-machine';
import { firstContext } from './first-context';
import * as proposer from './proposer';
import type { FastContext, FastPaxos } from './state';

const { idle, preparing, leading, proposing, waiting, done } = proposerStates;
const isDone = { guard: 'isDone', target: 'done' } as const;

/** The proposer of Paxos with two more states: a fast ballot is `open`, and it is `counting` votes. */
export const proposerMachine = setup({
  types: {} as MachineTypes<FastPaxos, FastContext>,
  guards: {
    ...proposerGuards,
    ...asGuards({ mayOpen: proposer.mayOpen, hasWish: proposer.hasWish, isFirstWish: proposer.isFirstWish }),
    isNews: afterChange(proposer.isNews),
    mustRecover: afterChange(proposer.mustRecover),
    mustRestart: afterChange(proposer.mustRestart),
  },
  actions: asActions(newTurn<FastPaxos, FastContext>, {
    ...proposerActions,
    passOn,
    hearAccepted,
    prepare: proposer.prepare,
    openBallot: proposer.openBallot,
    offer: proposer.offer,
    recover: proposer.recover,
    noteCollision: proposer.noteCollision,
    propose: proposer.propose,
  }),
}).createMachine({
  id: 'proposer',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'idle',
  // Every proposer hears all votes, so it learns the value itself.
  always: { guard: 'isNews', actions: 'passOn' },
  on: { synced: { actions: 'noteSaved' }, request: { actions: 'noteWish' }, Accepted: { actions: 'hearAccepted' } },
  states: {
    idle: {
      ...idle,
      always: [isDone, idle.always],
      on: { request: { target: 'counting', actions: 'noteWish' } },
    },
    // `mayOpen` comes first: in a free fast ballot, the acceptors choose the value. That saves a message delay.
    preparing: { ...preparing, always: [isDone, { guard: 'mayOpen', target: 'open' }, ...preparing.always] },
    open: {
      meta: { source: 'Lamport 2006, “Fast Paxos”, phase 2a with “any”' },
      entry: ['rest', 'openBallot'],
      always: [isDone, { guard: 'hasWish', target: 'counting' }],
      on: {
        Accepted: { target: 'counting', actions: 'hearAccepted' },
      },
    },
    counting: {
      meta: { source: 'Lamport 2006, “Fast Paxos”, phase 2b of a fast round' },
      entry: 'offer',
      always: [
        isDone,
        { guard: 'mustRecover', target: 'proposing', actions: 'recover' },
        { guard: 'mustRestart', target: 'preparing', actions: 'noteCollision' },
      ],
      on: {
        request: [{ guard: 'isFirstWish', actions: ['noteWish', 'offer'] }, { actions: 'noteWish' }],
        // A fast quorum is larger than a majority. With three acceptors, one crash is enough to miss it.
        retry: { target: 'preparing' },
      },
    },
    leading,
    proposing: {
      ...proposing,
      // As in a fast ballot, the proposer learns from the votes that it hears. So it does not count answers to
      // itself.
      always: isDone,
      on: { Refused: proposing.on.Refused, retry: proposing.on.retry },
    },
    waiting,
    done,
  },
});
