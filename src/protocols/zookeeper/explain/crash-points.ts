import type { CrashTable, Progress } from '../../../engine/contract/crash-point';
import { toArray } from '../../../engine/kernel/vector';
import { isRunning, processOf } from '../../../engine/kernel/world';
import { logTable } from '../../shared/crash-points/log-table';
import { reached } from '../../shared/crash-points/progress';
import { isQuorum } from '../model/quorum-verifier';
import type { ZooKeeper } from '../model/state';
import { shortZxid, type Zxid } from '../model/zxid';
import { overviewOf } from './story/overview';

export const crashTable: CrashTable<ZooKeeper> = {
  ...logTable<ZooKeeper>({
    message: 'PROPOSAL',
    forward: 'REQUEST',
    voters: (world) => overviewOf(world).config.voters,
    isQuorum: (world, ids) => isQuorum(overviewOf(world).config, ids),
    hasWrite: (stable, progress) => zxidIn(stable, progress) !== null,
    knowsCommit(progress) {
      const leader = processOf(progress.world, progress.leader);
      const zxid = isRunning(leader) ? zxidIn(leader.state.context.stable, progress) : null;
      return zxid !== null && reached(progress, 'committed', { zxid: shortZxid(zxid) }).includes(progress.leader);
    },
  }),
  // The time since the last ping decides whether a follower with the write notices the silence too late for the election.
  retryWithinMs: ({ tickTime }) => tickTime / 2,
};

const zxidIn = ({ history }: ZooKeeper['stable'], { request }: Pick<Progress<ZooKeeper>, 'request'>): Zxid | null =>
  toArray(history).findLast(({ origin }) => origin?.request === request)?.zxid ?? null;
