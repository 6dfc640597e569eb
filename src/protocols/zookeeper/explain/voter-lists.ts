import type { ProcessId } from '../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../engine/kernel/world';
import { isQuorum, quorumSize } from '../model/quorum-verifier';
import type { ZooKeeper, ZooKeeperConfig } from '../model/state';
import { leaderOf, placeOf } from './ensemble';

/** Whether a server has started with its own list of voters. */
export const hasOwnLists = ({ processes }: World<ZooKeeper>): boolean =>
  processes.some(({ disk }) => disk.voters !== null);

/** The configuration by which a server counts, also after its next start. */
export function configOf(world: World<ZooKeeper>, id: ProcessId): ZooKeeperConfig {
  const voters = processOf(world, id)?.disk.voters;
  return voters ? { ...world.setup.config, voters } : world.setup.config;
}

/** The configuration that decides now: that of servers that are enough to elect a leader, or else that of the leader or a running voter. */
export function configIn(world: World<ZooKeeper>): ZooKeeperConfig {
  if (!hasOwnLists(world)) return world.setup.config;
  const up = world.processes.filter(({ status }) => status === 'up');
  const unled = up.filter((server) => placeOf(server)?.phase !== 'broadcast');
  const [ids, upIds] = [unled.map(({ id }) => id), up.map(({ id }) => id)];
  const elected = unled.find((server) => placeOf(server)?.state === 'LEADING');
  const counter =
    elected?.id ??
    ids.find((id) => isQuorum(configOf(world, id), ids)) ??
    leaderOf(world) ??
    // Followers that have not yet missed their leader will vote too.
    upIds.find((id) => isQuorum(configOf(world, id), upIds)) ??
    ids.find((id) => configOf(world, id).voters.includes(id)) ??
    startedIn(world)[0];
  return counter === undefined ? world.setup.config : configOf(world, counter);
}

/** Whether a server looks for a leader, and too few of its own list run. It joins nobody, even if others have it on their lists. */
export function lacksOwnQuorum(world: World<ZooKeeper>, id: ProcessId): boolean {
  if (!hasOwnLists(world) || placeOf(processOf(world, id))?.state !== 'LOOKING') return false;
  const config = configOf(world, id);
  const up = config.voters.filter((voter) => processOf(world, voter)?.status === 'up');
  return !isQuorum(config, up);
}

const startedIn = ({ processes }: World<ZooKeeper>): readonly ProcessId[] =>
  processes.flatMap(({ id, incarnation }) => (incarnation > 0 ? id : []));

/** Whether two servers can each find a majority, with no server in both. */
export function canDiverge(world: World<ZooKeeper>, a: ProcessId, b: ProcessId): boolean {
  const [one, other] = [configOf(world, a), configOf(world, b)];
  return one !== other && quorumSize(one) + quorumSize(other) <= new Set([...one.voters, ...other.voters]).size;
}

export function allowsTwoQuorums(world: World<ZooKeeper>): boolean {
  const started = hasOwnLists(world) ? startedIn(world) : [];
  return started.some((a) => started.some((b) => canDiverge(world, a, b)));
}

export const listOf = (world: World<ZooKeeper>, id: ProcessId): string => listText(world, configOf(world, id));

/** The voters, short enough for a card: `S1–S3`, or `S1 S2 S4`. */
export function listText(world: World<ZooKeeper>, { voters }: ZooKeeperConfig): string {
  const names = voters.map((sid) => nameIn(world, sid));
  const isRange = voters.length > 2 && voters.every((sid, i) => sid - i === voters[0]);
  return isRange ? `${names[0]}–${names.at(-1)}` : names.join(' ');
}
