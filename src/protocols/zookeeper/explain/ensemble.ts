import type { ProcessId } from '../../../engine/kernel/ids';
import { at } from '../../../engine/kernel/vector';
import { isRunning, type Process, processOf, type Running, type Setup, type World } from '../../../engine/kernel/world';
import type { DataTree } from '../model/data/data-tree';
import { lastZxidOf, load } from '../model/data/database';
import { savedPart } from '../model/data/log-files';
import type { ServerState, Vote } from '../model/messages';
import type { ServerContext, Stable, ZabPhase, ZooKeeper } from '../model/state';
import { noZxid, type Zxid } from '../model/zxid';

/** A server as an observer of the whole run sees it. Real servers never know this much about each other. */
export type Server = Process<ZooKeeper>;

export const contextOf = (server: Server | undefined): ServerContext | null =>
  isRunning(server) ? server.state.context : null;

interface Place {
  readonly state: ServerState;
  readonly phase: ZabPhase | 'election';
}

/** Whether a server has left its role, and waits for its disk before it looks for a leader. */
export const isLeaving = (server: Server | undefined): boolean => isRunning(server) && 'leaving' in server.state.value;

const states = { followerShutdown: 'FOLLOWING', observerShutdown: 'OBSERVING', leaderShutdown: 'LEADING' } as const;

/**
 * State and phase, by ZooKeeper's names (QuorumPeer.ServerState and ZabState). Null if the server is not running. A server that is leaving
 * still has its old state, but its next phase.
 */
export function placeOf(server: Running<ZooKeeper>): Place;
export function placeOf(server: Server | undefined): Place | null;
export function placeOf(server: Server | undefined): Place | null {
  if (!isRunning(server)) return null;
  const place = server.state.value;
  if ('leaving' in place) return { state: states[place.leaving], phase: 'election' };
  if ('following' in place) return { state: 'FOLLOWING', phase: place.following };
  if ('observing' in place) return { state: 'OBSERVING', phase: place.observing };
  return 'leading' in place ? { state: 'LEADING', phase: place.leading } : { state: 'LOOKING', phase: 'election' };
}

/** The durable state in memory, or the one on disk if the server is down. */
export const stableOf = (server: Server): Stable => contextOf(server)?.stable ?? server.disk.stable;
export const logOf = (server: Server): Stable['history'] => stableOf(server).history;

/** The last zxid in its database. For a server that is down, the zxid that it would start with. */
export const lastZxidOfServer = (server: Server): Zxid =>
  contextOf(server)?.lastProcessed ?? lastZxidOf(server.disk.stable);

/** The znodes in its database. For a server that is down, those that it would start with. */
export const treeOf = (server: Server, { config, rulesOff }: Setup<ZooKeeper>): DataTree =>
  contextOf(server)?.tree ?? load(savedPart(server.disk.stable, rulesOff), config).tree;

/** The last transaction that the server knows to be committed. Null if it is not running. */
export function committedOf(server: Server): Zxid | null {
  const context = contextOf(server);
  return context === null ? null : (at(context.stable.history, context.committed - 1)?.zxid ?? noZxid);
}

/**
 * The current leader: a server that is LEADING, even if it does not serve yet. If there are several, the newest epoch wins, because an old
 * leader that was cut off might still think it leads. A server that others try to follow is no leader as long as it is LOOKING.
 * Neither is one that has stepped down, and only waits for its disk.
 */
export function leaderOf(world: World<ZooKeeper>): ProcessId | null {
  const leading = world.processes.filter(
    (server): server is Running<ZooKeeper> => server.status === 'up' && contextOf(server)?.role?.type === 'leader',
  );
  const best = leading.reduce<Running<ZooKeeper> | null>(
    (chosen, server) => (chosen === null || leadsBefore(server, chosen) ? server : chosen),
    null,
  );
  return best?.id ?? null;
}

function leadsBefore(a: Running<ZooKeeper>, b: Running<ZooKeeper>): boolean {
  const rank = (server: Running<ZooKeeper>): number =>
    2 * epochLedBy(server) + (placeOf(server)?.phase === 'broadcast' ? 1 : 0);
  return rank(a) > rank(b);
}

const epochLedBy = ({ state }: Running<ZooKeeper>): number =>
  state.context.role?.type === 'leader' ? state.context.role.epoch : -1;

/** The epoch of the current leader, or else the highest `currentEpoch` of any server. */
export function currentEpoch(world: World<ZooKeeper>): number {
  const leader = leaderIn(world);
  const servers = leader === undefined ? world.processes : [leader];
  return Math.max(0, ...servers.map((server) => stableOf(server).currentEpoch));
}

function leaderIn(world: World<ZooKeeper>): Server | undefined {
  const id = leaderOf(world);
  return id === null ? undefined : processOf(world, id);
}

/** The last committed transaction, as far as a running server knows. */
export const committed = (world: World<ZooKeeper>): Zxid => {
  const leader = leaderIn(world);
  const known = (leader === undefined ? world.processes : [leader]).map((server) => committedOf(server) ?? 0);
  return Math.max(0, ...known) as Zxid;
};

/** The leader that a server follows, or the server itself if it leads. Null while it looks or is down. */
export function leaderKnownTo(server: Server | undefined): ProcessId | null {
  const role = contextOf(server)?.role;
  return role?.type === 'learner' ? role.leader : role?.type === 'leader' ? (server?.id ?? null) : null;
}

/** The stopped server that a server tries to follow, because it does not know yet that this leader is gone. Null if there is none. */
export function deadLeaderOf(world: World<ZooKeeper>, server: Server): ProcessId | null {
  const leader = leaderKnownTo(server);
  const isJoining = leader !== null && placeOf(server)?.phase !== 'broadcast';
  return isJoining && !isRunning(processOf(world, leader)) ? leader : null;
}

/** The vote of a running server: its proposal while it looks, or else the vote that won. */
export function voteOf(server: Server | undefined): Vote | null {
  const context = contextOf(server);
  if (context === null) return null;
  return placeOf(server)?.state === 'LOOKING' ? context.election.proposal : context.currentVote;
}
