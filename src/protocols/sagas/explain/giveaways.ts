import type { Giveaways } from '../../../engine/contract/annotator';
import { type Call, type Shop, services } from '../model/state';

/** The calls that a milestone of a service carries out. */
const carriedOut: Readonly<Record<string, readonly Call['type'][]>> = {
  applied: ['Do', 'Event'],
  compensated: ['Undo'],
  tried: ['Try'],
  confirmed: ['Confirm'],
  released: ['Cancel'],
  empty: ['Undo', 'Cancel'],
};

export const giveaways: Giveaways<Shop> = {
  ofMessage(message, { from, to }) {
    const { type, order } = message;
    if (!('call' in message)) return { states: `${type} ${order} ${to}`, reveals: [`${type} ${order}`] };
    const { call } = message;
    return { states: `${type} ${call} ${order} ${from}`, reveals: [`${call} ${order}`, `${call} ${order} ${from}`] };
  },
  ofMark(name, { order, value }, { process }) {
    switch (name) {
      case 'confirming':
      case 'cancelling': {
        const decision = `${name === 'confirming' ? 'Confirm' : 'Cancel'} ${order}`;
        return { states: decision, reveals: services.map((service) => `${decision} ${service}`) };
      }
      case 'refused':
      case 'late':
        return { reveals: ['Do', 'Try'].map((call) => `No ${call} ${order} ${process}`) };
      case 'cancelled':
        return { states: 'CANCELLED', reveals: [`Cancel ${order}`] };
      case 'answer':
        return { states: String(value) };
      default:
        return { reveals: (carriedOut[name] ?? []).map((call) => `${call} ${order} ${process}`) };
    }
  },
};
