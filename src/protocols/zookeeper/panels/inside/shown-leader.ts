import type { ProcessId } from '../../../../engine/kernel/ids';
import type { World } from '../../../../engine/kernel/world';
import { contextOf } from '../../explain/ensemble';
import { leaderOf } from '../../model/leader-role';
import type { ServerContext, ZooKeeper } from '../../model/state';

/** Of the running leaders, paused or not: the chosen one, or else that of the newest epoch. */
export function shownLeader(
  world: World<ZooKeeper>,
  chosen: ProcessId | null,
  { mustServe = false } = {},
): ServerContext | null {
  const leaders = world.processes
    .flatMap((server) => contextOf(server) ?? [])
    .filter(({ role }) => role?.type === 'leader' && (role.serves || !mustServe))
    .sort((a, b) => leaderOf(b).epoch - leaderOf(a).epoch);
  return leaders.find(({ self }) => self === chosen) ?? leaders[0] ?? null;
}
