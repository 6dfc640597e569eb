import type { Losses } from '../../../engine/kernel/protocol';
import type { Paxos } from './state';

/** Lamport 2001, section 2.5: what an acceptor and a proposer must keep in stable storage. */
export const losses: Losses<Paxos> = {
  promise: {
    kinds: ['acceptor', 'server'],
    without: (disk) => (disk.promised === 0 ? disk : { ...disk, promised: 0 }),
  },
  accepted: {
    kinds: ['acceptor', 'server'],
    without: (disk) => (disk.accepted === null ? disk : { ...disk, accepted: null, earlier: [] }),
  },
  ballot: { kinds: ['proposer', 'server'], without: (disk) => (disk.used === 0 ? disk : { ...disk, used: 0 }) },
};
