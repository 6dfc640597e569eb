import { initialContext } from '../../../shared/machine/context';
import { firstContext } from './first-context';
import { empty, inEveryState, late, repeated, serviceSetup, stateOf, tooLittle } from './service-parts';

/** A service in a saga. It commits each call at once, so Undo is a second transaction. */
export const sagaService = serviceSetup.createMachine({
  id: 'service',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: {
    ...inEveryState,
    Do: [repeated, late, tooLittle, { target: '.applied', actions: 'apply' }],
    Undo: [repeated, empty, { target: '.cancelled', actions: 'compensate' }],
  },
  states: {
    starting: {
      always: [
        { guard: 'wasApplied', target: 'applied' },
        { guard: 'wasCancelled', target: 'cancelled' },
        { guard: 'wasRefused', target: 'refused' },
        { target: 'idle' },
      ],
    },
    idle: stateOf('saga'),
    applied: stateOf('saga'),
    cancelled: stateOf('saga'),
    refused: stateOf('saga'),
  },
});
