import type { CrashTable } from '../../../../engine/contract/crash-point';
import { toArray } from '../../../../engine/kernel/vector';
import { logTable } from '../../../shared/crash-points/log-table';
import { isConfirmed } from '../../../shared/crash-points/progress';
import { isEnough } from '../../model/is-enough';
import type { MultiPaxos } from '../../model/multi/state';

export const crashTable: CrashTable<MultiPaxos> = {
  ...logTable<MultiPaxos>({
    message: 'Accept',
    voters: ({ setup }) => setup.config.acceptors,
    isQuorum: ({ setup }, ids) => isEnough(setup.config, 'accept', ids),
    canElect: ({ setup }, ids) => isEnough(setup.config, 'promise', ids),
    hasWrite: ({ slots }, { request }) => toArray(slots.votes).some((vote) => vote?.request === request),
    knowsCommit: isConfirmed,
  }),
  request: 'proposal',
  // A new leader that has not heard of the value leaves its slot open.
  needsNextRequest: true,
  retryWithinMs: ({ heartbeat }) => 4 * heartbeat,
};
