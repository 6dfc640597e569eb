import type { MessageLabel } from '../../../engine/kernel/annotator';
import type { Shop } from '../model/state';

/** The beginning of a label. */
const messageName = (message: Shop['message']): string =>
  'amount' in message ? `${message.type} ${message.amount}` : message.type;

/** An answer names its call. Most runs have only order 1, so a label names only the others. */
export const label = (message: Shop['message']): MessageLabel => ({
  id: 'sagas.label.plain',
  values: {
    name: 'call' in message ? `${messageName(message)} (${message.call})` : messageName(message),
    order: message.order,
  },
  isRefusal: message.type === 'No',
});
