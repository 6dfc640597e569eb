import type { Sizing } from '../../../engine/contract/sizing';
import { longestMs, timeRows, waitNote } from '../../shared/time-rows';
import type { Shop } from '../model/state';
import { settings } from './setup';

/** A shop always has its three services. */
export const sizing: Sizing<Shop> = {
  resized: () => ({}),
  firstActs: () => ['O order 2'],
  times: {
    rows: timeRows(settings),
    notes: (network) => [waitNote('timeout', 'answer', longestMs(network, { messages: 2, writes: 1 }))],
  },
};
