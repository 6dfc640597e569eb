import { setup } from 'xstate';
import { initialContext } from '../../../shared/machine/context';
import { asActions, asGuards } from '../../../shared/machine/implementations';
import * as coordinator from '../coordinator';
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

export const twoPhaseSetup = setup({
  types: {} as CoordinatorTypes,
  guards: { ...coordinatorGuards, ...asGuards({ isCollectingDurable: coordinator.isCollectingDurable }) },
  actions: asActions(turnOf<CoordinatorContext>, {
    ...coordinatorActions,
    writeCollecting: coordinator.writeCollecting,
  }),
});

/** The coordinator of two-phase commit. Compare it with the figure in BHG 7.4, or with Gray 1978, section 5.8.3. */
export const twoPhaseCoordinator = twoPhaseSetup.createMachine({
  id: 'coordinator',
  context: ({ input }) => initialContext(coordinator.firstCoordinator(input)),
  initial: 'starting',
  on: anywhere,
  states: {
    starting: {
      meta: { source: 'BHG 7.4, recovery of the coordinator: its log says what it had decided' },
      always: [
        { guard: 'hasOpenCommit', target: 'committed', actions: 'recoverDecision' },
        { guard: 'hasOpenAbort', target: 'aborted', actions: 'recoverDecision' },
        // No commit record, so no participant can have received COMMIT.
        { guard: 'hasBegun', target: 'aborting', actions: 'recoverUndecided' },
        { target: 'initial' },
      ],
    },
    initial: { meta: { source: 'BHG 7.4: no transaction yet' }, on: takingInto('collecting') },
    collecting: {
      meta: { source: 'R* 1986, section 4: presumed commit must know of the transaction before anybody asks' },
      entry: 'writeCollecting',
      // Only presumed commit waits here. The other variants continue in the same step.
      always: [{ guard: 'isCollectingDurable', target: 'waiting' }],
      on: open,
    },
    waiting: {
      meta: { source: 'BHG 7.4, phase 1: asks everybody, and waits for votes' },
      always: [
        { guard: 'mustAbort', target: 'aborting' },
        { guard: 'mayCommit', target: 'committing' },
      ],
      ...countingVotes,
    },
    ...deciding('committed'),
    committed: {
      meta: { source: 'BHG 7.4, phase 2: COMMIT until all have acknowledged; presumed commit does not wait' },
      ...telling,
    },
    aborted: {
      meta: { source: 'BHG 7.4, phase 2: ROLLBACK until all have acknowledged; presumed abort does not wait' },
      ...telling,
    },
    ended: {
      meta: { source: 'R* 1986, section 2: end record, and the transaction is forgotten' },
      ...ending('collecting'),
    },
  },
});
