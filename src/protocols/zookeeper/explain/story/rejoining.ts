import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, lowerBound, toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { leaderKnownTo, placeOf } from '../ensemble';
import { configOf } from '../voter-lists';
import type { Rejoining } from './kinds';
import { isCut } from './overview';

/** The voters that join a serving leader together with `learner`, in a world of this run. Undefined if it joins alone. */
export function rejoiningWith(
  past: Past<ZooKeeper>,
  world: World<ZooKeeper>,
  { leader, learner }: { readonly leader: ProcessId; readonly learner: ProcessId },
): Rejoining | undefined {
  const found = foundLeaderLately(past, world.now);
  const ids = configOf(world, leader).voters.filter((id) => {
    const server = processOf(world, id);
    if (server?.status !== 'up' || isCut(world, id, leader)) return false;
    return placeOf(server)?.state === 'LOOKING' || (found.includes(id) && leaderKnownTo(server) === leader);
  });
  if (ids.length < 2 || !ids.includes(learner)) return undefined;
  return {
    leader: nameIn(world, leader),
    names: ids.map((id) => nameIn(world, id)),
    hasLargerId: ids.some((id) => id > leader),
    isDone: ids.every((id) => placeOf(processOf(world, id))?.phase === 'broadcast'),
  };
}

/** The servers that have found a leader since the last act, and since a leader began to serve. */
function foundLeaderLately({ interventions, milestones }: Past<ZooKeeper>, now: number): readonly ProcessId[] {
  const acted = at(interventions, lowerBound(interventions, (act) => act.at > now) - 1)?.at ?? 0;
  const [from, to] = [acted, now].map((when) => lowerBound(milestones, (reached) => reached.at > when));
  const since = toArray(milestones, from, to);
  return since
    .slice(since.findLastIndex(({ milestone }) => milestone === 'serving') + 1)
    .flatMap(({ milestone, process }) => (milestone === 'leaderElected' ? process : []));
}
