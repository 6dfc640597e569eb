import type { Sentence } from '../../../../engine/kernel/sentence';
import { at, last } from '../../../../engine/kernel/vector';
import { processOf, type Setup, type World } from '../../../../engine/kernel/world';
import { beforeRunWith } from '../../../shared/before-run';
import { isQuorum } from '../../model/quorum-verifier';
import type { Stable, ZooKeeper } from '../../model/state';
import { noZxid, shortZxid, type Zxid } from '../../model/zxid';
import { logOf, type Server } from '../ensemble';
import { sharedLength } from './committed';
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
