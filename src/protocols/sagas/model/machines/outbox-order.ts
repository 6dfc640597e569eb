import { initialContext } from '../../../shared/machine/context';
import { sources } from '../rules';
import { firstContext } from './first-context';
import { orderSetup } from './order-parts';

/** The sender with an outbox. It takes a new order in every state, because an order waits for no other service. */
export const outboxOrder = orderSetup.createMachine({
  id: 'order',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: {
    request: [
      { guard: 'isDualWrite', actions: 'placeAlone' },
      { guard: 'isOrder', target: '.sending', actions: ['place', 'call'] },
      { actions: 'reject' },
    ],
    synced: [
      { guard: 'hasUnwritten', target: '.sending', actions: ['finishCommit', 'writeMessages', 'call'] },
      { actions: 'finishCommit' },
    ],
  },
  states: {
    starting: { always: [{ guard: 'hasCalls', target: 'sending', actions: 'retry' }, { target: 'idle' }] },
    idle: { meta: { source: sources.outbox } },
    sending: {
      meta: { source: sources.outbox },
      on: {
        OK: [
          { guard: 'isLastAnswer', target: 'idle', actions: ['noteAnswer', 'rest'] },
          { guard: 'isAwaited', actions: 'noteAnswer' },
        ],
        answer: { actions: 'retry' },
      },
    },
  },
});
