import type { Losses } from '../../../engine/kernel/protocol';
import { cutAfter, lastIndex } from './log';
import type { Raft } from './state';

/** Section 3.8: the vote and the log must be on disk. An entry that is only in the snapshot stays. */
export const losses: Losses<Raft> = {
  vote: { kinds: ['server'], without: (disk) => (disk.votedFor === null ? disk : { ...disk, votedFor: null }) },
  entry: {
    kinds: ['server'],
    plural: 'entries',
    without: (disk) =>
      disk.log.entries.length === 0 ? disk : { ...disk, log: cutAfter(disk.log, lastIndex(disk.log) - 1) },
  },
};
