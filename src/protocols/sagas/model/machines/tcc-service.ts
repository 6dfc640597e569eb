import { initialContext } from '../../../shared/machine/context';
import { firstContext } from './first-context';
import { empty, inEveryState, late, repeated, serviceSetup, stateOf, tooLittle } from './service-parts';

/** A service in TCC. Try freezes an amount, which Confirm spends and Cancel releases. */
export const tccService = serviceSetup.createMachine({
  id: 'service',
  context: ({ input }) => initialContext(firstContext(input)),
  initial: 'starting',
  on: {
    ...inEveryState,
    Try: [repeated, late, tooLittle, { target: '.tried', actions: 'freeze' }],
    Confirm: [repeated, { target: '.confirmed', actions: 'spend' }],
    Cancel: [repeated, empty, { target: '.cancelled', actions: 'release' }],
  },
  states: {
    starting: {
      always: [
        { guard: 'wasTried', target: 'tried' },
        { guard: 'wasConfirmed', target: 'confirmed' },
        { guard: 'wasCancelled', target: 'cancelled' },
        { guard: 'wasRefused', target: 'refused' },
        { target: 'idle' },
      ],
    },
    idle: stateOf('tcc'),
    tried: stateOf('tcc'),
    confirmed: stateOf('tcc'),
    cancelled: stateOf('tcc'),
    refused: stateOf('tcc'),
  },
});
