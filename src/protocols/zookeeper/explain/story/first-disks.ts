import type { Absent } from '../../../../engine/contract/elections';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, last } from '../../../../engine/kernel/vector';
import { isRunning, processOf, type Setup, type World } from '../../../../engine/kernel/world';
import { beforeRunWith } from '../../../shared/before-run';
import { isQuorum } from '../../model/quorum-verifier';
import type { Stable, ZooKeeper } from '../../model/state';
import { noZxid, shortZxid, type Zxid } from '../../model/zxid';
import { contextOf, logOf, type Server } from '../ensemble';
import { compareLogs, sharedLength } from './committed';
import { hasWrite } from './overview';
import { say } from './say';

export const beforeRun = beforeRunWith<ZooKeeper>({
  knownEra: ({ acceptedEpoch }) => acceptedEpoch,
  wonEra: ({ currentEpoch }) => currentEpoch,
  isQuorum: ({ config }, ids) =>
    isQuorum(
      config,
      config.voters.filter((id) => ids.includes(id)),
    ),
});

/** Marks the sentence about a write that is older than the run. Nothing is known about its client. */
export const ageOf = (setup: Setup<ZooKeeper>, zxid: Zxid): { readonly isOlder?: true } =>
  beforeRun(setup).idsWith(({ history }) => hasWrite(history, zxid)).length > 0 ? { isOlder: true } : {};

/** The voter that would have won the first election of a run, but is down. */
export function newerButDown(world: World<ZooKeeper>, winner: ProcessId): Absent | null {
  const { processes, config } = world.setup;
  const first = processes.filter(({ id }) => config.voters.includes(id)).map((disk) => ({ id: disk.id, disk }));
  const own = first.find(({ id }) => id === winner);
  const role = contextOf(processOf(world, winner))?.role;
  // After an earlier leader of this run, the first disks say nothing.
  const isFirst = role?.type === 'leader' && role.summary.currentEpoch === own?.disk.stable.currentEpoch;
  const best = first
    .filter(({ id }) => !isRunning(processOf(world, id)))
    .toSorted(compareLogs)
    .at(-1);
  if (!isFirst || !own || !best || config.variant === 'paper' || compareLogs(best, own) <= 0) return null;
  return { process: best.id, newer: endOf(best.disk.stable) > endOf(own.disk.stable) ? 'log' : 'epoch' };
}

export const endOf = ({ history }: Stable): Zxid => last(history)?.zxid ?? noZxid;

/** Who has lost writes that are older than the run, between two worlds. */
export function repairBetween(before: World<ZooKeeper>, now: World<ZooKeeper>): Sentence | null {
  const losses = now.setup.processes.flatMap(({ id, name, stable: { history } }) => {
    const [had = 0, kept = 0] = [before, now].map((world) =>
      sharedLength(history, logOf(processOf(world, id) as Server)),
    );
    return had > kept ? { name, count: had - kept, zxid: shortZxid(at(history, kept)?.zxid ?? noZxid) } : [];
  });
  const [only, second] = losses;
  return only ? say('result.repair', { ...only, second: second?.name ?? 'none', servers: losses.length }) : null;
}
