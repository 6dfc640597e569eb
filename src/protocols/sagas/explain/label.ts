import type { MessageLabel } from '../../../engine/contract/annotator';
import type { Sentence } from '../../../engine/kernel/sentence';
import type { Setup } from '../../../engine/kernel/world';
import type { Shop } from '../model/state';
import { say } from './situation';

/** The beginning of a label. */
const messageName = (message: Shop['message']): string =>
  'amount' in message ? `${message.type} ${message.amount}` : message.type;

/** An answer names its call. Most runs have only order 1, so a label names only the others. */
export const label = (message: Shop['message'], setup: Setup<Shop>): MessageLabel => ({
  id: 'sagas.label.plain',
  values: {
    name: 'call' in message ? `${messageName(message)} (${message.call})` : messageName(message),
    order: message.order,
  },
  isRefusal: message.type === 'No',
  drawn: inWords(message, setup),
});

/** What a message asks for. Its order is its idempotency key, so it also names order 1 where a duplicate is the point. */
export function inWords(message: Shop['message'], { rulesOff }: Setup<Shop>): Sentence {
  const call = 'call' in message ? message.call : message.type;
  const namesOrder = message.order > 1 || call === 'Event' || rulesOff.includes('idempotent');
  return say(`label.${'call' in message ? message.type : 'call'}`, { ...message, call, namesOrder });
}
