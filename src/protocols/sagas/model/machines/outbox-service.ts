import { initialContext } from '../../../shared/machine/context';
import { firstContext } from './first-context';
import { inEveryState, repeated, serviceSetup, stateOf } from './service-parts';

/** The receiver of an outbox. The order has committed already, so it cannot refuse. */
export const outboxService = serviceSetup.createMachine({
  id: 'service',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: { ...inEveryState, Event: [repeated, { target: '.applied', actions: 'apply' }] },
  states: {
    starting: { always: [{ guard: 'wasApplied', target: 'applied' }, { target: 'idle' }] },
    idle: stateOf('outbox'),
    applied: stateOf('outbox'),
  },
});
