import type { Timeouts } from '../../../engine/contract/timeouts';
import { dueCalls, type Shop } from '../model/state';

export const timeouts: Timeouts<Shop> = {
  isTimeout: (timer) => timer === 'answer',
  awaitedBy({ state: { context } }) {
    const calls = dueCalls(context.database, context.config);
    const from = [...new Set(calls.map(({ to }) => to))];
    return {
      what: 'answer',
      setting: 'timeout',
      from,
      need: from.length,
      asks: (message) => calls.some(({ call }) => call.type === message.type),
      awaits: (message) => 'call' in message && calls.some(({ call }) => call.type === message.call),
      needsDisk: true,
      round: { writesFirst: false },
    };
  },
  roundKinds: ['retried', 'repeated'],
};
