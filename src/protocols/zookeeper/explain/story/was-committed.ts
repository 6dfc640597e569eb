import type { Past } from '../../../../engine/contract/story';
import { worldAt } from '../../../../engine/kernel/run';
import { last, toArray, type Vector } from '../../../../engine/kernel/vector';
import { processOf, type Setup } from '../../../../engine/kernel/world';
import type { Transaction } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { Stable, ZooKeeper } from '../../model/state';
import { epochOf, noZxid, shortZxid, type Zxid } from '../../model/zxid';
import { logOf, type Server } from '../ensemble';
import { beforeRun } from './first-disks';
import { hasWrite } from './overview';

/** `standalone`: yes, by a server that ran alone. `maybe`: it is older than the run, and the first disks do not rule that out. */
export type WasCommitted = 'yes' | 'standalone' | 'maybe' | 'no';

/**
 * Whether a write was committed before a step. That a later leader lacks it proves nothing: disks can have been erased or
 * replaced, and rules can be off.
 */
export function commitsBefore(past: Past<ZooKeeper>, step: number = past.steps.length): (zxid: Zxid) => WasCommitted {
  const reached = toArray(past.milestones).filter((each) => each.step < step);
  const committed = new Set(reached.flatMap(({ milestone, facts }) => (milestone === 'committed' ? facts.zxid : [])));
  // A leader that begins to serve commits its whole log.
  const served = reached.filter(({ milestone }) => milestone === 'serving');
  return (zxid) => {
    const isServed = served.some(
      (each) => Number(each.facts.epoch) > epochOf(zxid) && hasWrite(logAt(past, each), zxid),
    );
    return isServed || committed.has(shortZxid(zxid)) ? 'yes' : beforeTheRun(past.setup, zxid);
  };
}

type Reached = Past<ZooKeeper>['milestones']['tail'][number];
const logs = new WeakMap<Reached, Vector<Transaction>>();

function logAt(past: Past<ZooKeeper>, reached: Reached): Vector<Transaction> {
  const log = logs.get(reached) ?? logOf(processOf(worldAt(past, reached.step), reached.process) as Server);
  logs.set(reached, log);
  return log;
}

function beforeTheRun(setup: Setup<ZooKeeper>, zxid: Zxid): WasCommitted {
  const { processes, config } = setup;
  const voters = processes.filter(({ id }) => config.voters.includes(id));
  const holders = processes
    .filter((each) => config.observers.includes(each.id) || voters.includes(each))
    .filter(({ stable }) => hasWrite(stable.history, zxid));
  if (holders.length === 0) return 'no';
  // Every leader has an epoch of at least 1.
  if (epochOf(zxid) === 0) return 'standalone';
  const areQuorum = (fits: (disk: Stable) => boolean): boolean =>
    isQuorum(
      config,
      voters.flatMap(({ id, stable }) => (fits(stable) ? [id] : [])),
    );
  // An empty disk can have replaced one that had the write.
  const couldHaveQuorum = areQuorum((disk) => disk.acceptedEpoch === 0 || hasWrite(disk.history, zxid));
  // No leader proposes anything before a quorum has promised its epoch. So some of these disks are not the original ones.
  const isEpochLost = !beforeRun(setup).isKnown(epochOf(zxid));
  // A later leader has served with it. And observers get only committed writes.
  const wasBuiltOn = holders.some(
    ({ id, stable }) => config.observers.includes(id) || epochOf(last(stable.history)?.zxid ?? noZxid) > epochOf(zxid),
  );
  return couldHaveQuorum || isEpochLost || wasBuiltOn ? 'maybe' : 'no';
}
