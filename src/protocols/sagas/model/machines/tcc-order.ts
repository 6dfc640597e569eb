import { initialContext } from '../../../shared/machine/context';
import { sources } from '../rules';
import { firstContext } from './first-context';
import { inEveryState, orderSetup, ready } from './order-parts';

/** The coordinator of TCC. It sends Try to all services, and then Confirm or Cancel. */
export const tccOrder = orderSetup.createMachine({
  id: 'order',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: { ...inEveryState, OK: { guard: 'isAwaited', actions: 'noteAnswer' } },
  states: {
    starting: {
      always: [
        { guard: 'wasPending', target: 'cancelling', actions: ['cancelAll', 'call'] },
        { guard: 'wasConfirming', target: 'confirming', actions: 'retry' },
        { guard: 'wasCancelling', target: 'cancelling', actions: 'retry' },
        { guard: 'wasCompleted', target: 'completed' },
        { guard: 'wasCancelled', target: 'cancelled' },
        { target: 'idle' },
      ],
    },
    idle: ready(sources.tcc),
    pending: {
      meta: { source: sources.tcc },
      on: {
        OK: { guard: 'isLastAnswer', target: 'confirming', actions: ['confirmAll', 'call'] },
        No: { guard: 'isAwaited', target: 'cancelling', actions: ['cancelAll', 'call'] },
        answer: { target: 'cancelling', actions: ['cancelAll', 'call'] },
      },
    },
    confirming: {
      meta: { source: sources.tcc },
      on: { OK: { guard: 'isLastAnswer', target: 'completed', actions: 'complete' }, answer: { actions: 'retry' } },
    },
    cancelling: {
      meta: { source: sources.tcc },
      on: { OK: { guard: 'isLastAnswer', target: 'cancelled', actions: 'close' }, answer: { actions: 'retry' } },
    },
    completed: ready(sources.tcc),
    cancelled: ready(sources.tcc),
  },
});
