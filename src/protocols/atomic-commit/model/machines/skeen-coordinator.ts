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

/**
 * The coordinator of Skeen's three-phase commit (1981; BHG 7.5). Participants prepare before they vote. All of them get
 * PreCommit before any may commit. The messages have the same names as in the book variant.
 */
export const skeenCoordinator = setup({
  types: {} as CoordinatorTypes,
  guards: {
    ...coordinatorGuards,
    ...asGuards({
      mustAsk: precommit.mustAsk,
      mayPrecommit: precommit.mayPrecommit,
      isPrecommitDurable: precommit.isPrecommitDurable,
      isAllAcknowledged: coordinator.isAllAcknowledged,
    }),
  },
  actions: asActions(turnOf<CoordinatorContext>, {
    ...coordinatorActions,
    writePrecommit: precommit.writePrecommit,
    sendPreCommit: precommit.sendPreCommit,
    countPreCommitAck: precommit.countPreCommitAck,
    takeSilentForDead: precommit.takeSilentForDead,
    askParticipants: precommit.askParticipants,
    adopt: precommit.adopt,
    tellLastSeen: precommit.tellLastSeen,
  }),
}).createMachine({
  id: 'coordinator',
  context: ({ input }) => initialContext(coordinator.firstCoordinator(input)),
  initial: 'starting',
  on: anywhere,
  states: {
    starting: {
      meta: { source: 'BHG 7.5, recovery: from w abort, from p ask' },
      always: [
        { guard: 'hasOpenCommit', target: 'doCommit', actions: 'recoverDecision' },
        { guard: 'hasOpenAbort', target: 'aborted', actions: 'recoverDecision' },
        // This comes before `hasBegun`: with PreCommit on disk, the participants may have committed without the coordinator.
        { guard: 'mustAsk', target: 'recovering' },
        { guard: 'hasBegun', target: 'aborting', actions: 'recoverUndecided' },
        { target: 'initial' },
      ],
    },
    initial: { meta: { source: 'Skeen 1981, state q' }, on: takingInto('canCommit') },
    canCommit: {
      meta: { source: 'Skeen 1981, state w: asks everybody (VOTE-REQ), and waits for votes' },
      always: [
        { guard: 'mustAbort', target: 'aborting' },
        { guard: 'mayPrecommit', target: 'precommitting' },
        // Only without the rule `precommit-before-commit`. Then all others can be uncertain after a commit, and abort (TR3).
        { guard: 'mayCommit', target: 'committing' },
      ],
      ...countingVotes,
    },
    precommitting: {
      meta: { source: 'BHG 7.5: on disk, because after a restart it must no longer abort alone' },
      entry: 'writePrecommit',
      always: [{ guard: 'isPrecommitDurable', target: 'preCommit' }],
      on: open,
    },
    preCommit: {
      meta: { source: 'Skeen 1981, state p: everybody hears that all have voted Yes; the silent ones are dead' },
      entry: 'sendPreCommit',
      always: [{ guard: 'isAllAcknowledged', target: 'committing' }],
      on: {
        ...open,
        ACK: { actions: 'countPreCommitAck' },
        // An abort would be wrong: if the coordinator died now, the participants with PreCommit would commit.
        acks: { target: 'committing', actions: 'takeSilentForDead' },
      },
    },
    ...deciding('doCommit'),
    doCommit: { meta: { source: 'Skeen 1981, state c' }, ...telling },
    aborted: { meta: { source: 'Skeen 1981, state a' }, ...telling },
    recovering: {
      meta: { source: 'BHG 7.5, recovery: one that was committable asks, and never decides from its own log' },
      entry: 'askParticipants',
      on: {
        decision: { actions: 'askParticipants' },
        doCommit: { target: 'committing', actions: 'adopt' },
        Abort: { target: 'aborting', actions: 'adopt' },
        'DECISION-REQUEST': { actions: 'tellLastSeen' },
      },
    },
    ended: { meta: { source: 'BHG 7.5: all acknowledgements are in' }, ...ending('canCommit') },
  },
});
