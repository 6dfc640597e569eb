import type { WriteMeasure } from '../../../engine/contract/write-measure';
import { lastIndex } from '../model/log';
import type { Raft } from '../model/state';

export const measure: WriteMeasure<Raft> = {
  ...{ writes: 'value', size: 'servers', ready: 'leaderElected', write: 'leader set x 1', isByClient: false },
  // Our leader sends the commit index at once. The dissertation lets it wait for the next message.
  tellsResult: false,
  // The first entry is the empty one of the new leader.
  isOn: ({ log }) => lastIndex(log) > 1,
};
