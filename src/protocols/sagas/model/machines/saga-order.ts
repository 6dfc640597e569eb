import { initialContext } from '../../../shared/machine/context';
import { sources } from '../rules';
import { firstContext } from './first-context';
import { inEveryState, orderSetup, ready } from './order-parts';

/** The orchestrator of a saga. It calls one service after the other, and compensates if a call fails. */
export const sagaOrder = orderSetup.createMachine({
  id: 'order',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: inEveryState,
  states: {
    starting: {
      always: [
        { guard: 'wasPending', target: 'cancelling', actions: ['turnBack', 'call'] },
        { guard: 'wasCancelling', target: 'cancelling', actions: 'retry' },
        { guard: 'wasCompleted', target: 'completed' },
        { guard: 'wasCancelled', target: 'cancelled' },
        { target: 'idle' },
      ],
    },
    idle: ready(sources.saga),
    pending: {
      meta: { source: sources.saga },
      on: {
        OK: [
          { guard: 'isLastAnswer', target: 'completed', actions: 'complete' },
          { guard: 'isAwaited', actions: ['noteAnswer', 'call'] },
        ],
        No: [
          { guard: 'isFirstAnswer', target: 'cancelled', actions: 'close' },
          { guard: 'isAwaited', target: 'cancelling', actions: ['turnBack', 'call'] },
        ],
        answer: { target: 'cancelling', actions: ['turnBack', 'call'] },
      },
    },
    cancelling: {
      meta: { source: `${sources.saga} (backward recovery)` },
      on: {
        OK: [
          { guard: 'isLastAnswer', target: 'cancelled', actions: 'close' },
          { guard: 'isAwaited', actions: ['noteAnswer', 'call'] },
        ],
        answer: { actions: 'retry' },
      },
    },
    completed: ready(sources.saga),
    cancelled: ready(sources.saga),
  },
});
