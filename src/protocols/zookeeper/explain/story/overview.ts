import { isShipped } from '../../../../engine/kernel/code';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, lowerBound, slice, type Vector } from '../../../../engine/kernel/vector';
import { positionOf, processOf, type World } from '../../../../engine/kernel/world';
import { isBetter, isLarger } from '../../model/election/vote';
import type { Transaction, Vote } from '../../model/messages';
import { isQuorum } from '../../model/quorum-verifier';
import type { LeaderRole, ServerContext, ZooKeeper, ZooKeeperConfig } from '../../model/state';
import type { Zxid } from '../../model/zxid';
import { contextOf, leaderKnownTo, placeOf, type Server, voteOf } from '../ensemble';
import { canDiverge, configIn, configOf } from '../voter-lists';
import { type Committed, committedBefore } from './committed';

/** A running server that leads, in any phase. */
export interface Lead {
  readonly id: ProcessId;
  readonly role: LeaderRole;
  readonly context: ServerContext;
  readonly serves: boolean;
  /** A quorum has promised a newer epoch, so this leader can commit no new write. */
  readonly isStale: boolean;
}

/** Whether no server had an epoch or a log when this one was elected. */
export const isFirst = ({ role: { summary } }: Lead): boolean => summary.currentEpoch === 0 && summary.lastZxid === 0;

/** What only an observer of all servers can know. */
export interface Overview {
  readonly config: ZooKeeperConfig;
  /** The newest epoch comes last. */
  readonly leads: readonly Lead[];
  /** The leader that serves and is not stale. If different lists of voters allow two, the newer one. */
  readonly leader: Lead | null;
  readonly committed: Committed;
  /** The voters whose vote counts in the current election. */
  readonly electors: readonly ProcessId[];
  /** The server that the best vote names, or the elected one that does not serve yet. Null if votes decide nothing now. */
  readonly candidate: ProcessId | null;
}

const overviews = new WeakMap<World<ZooKeeper>, Overview>();

export function overviewOf(world: World<ZooKeeper>): Overview {
  const known = overviews.get(world);
  if (known !== undefined) return known;
  const config = configIn(world);
  const leads = leadsIn(world);
  const leader = leads.findLast(({ serves, isStale }) => serves && !isStale) ?? null;
  const electing = config.voters.filter((id) => isElecting(world, leads, id));
  // Some servers may not have noticed yet that their leader is gone.
  const haveAllNoticed = config.voters.every((id) => electing.includes(id) || processOf(world, id)?.status !== 'up');
  const side = majoritySide(world, electing);
  const electors = side ?? electing;
  const isOpen = side !== undefined || (leads.length === 0 && haveAllNoticed);
  const candidate = isOpen ? bestVote(world, electors)?.leader : electedIn(world, leads);
  const committed =
    leader === null ? committedBefore(world) : { log: leader.context.stable.history, length: leader.context.committed };
  const overview = { config, leads, leader, committed, electors, candidate: candidate ?? null };
  overviews.set(world, overview);
  return overview;
}

/** Those of these servers that are on the side of a cut that can elect a leader. Only they can pass a vote on. */
export function majoritySide(world: World<ZooKeeper>, ids: readonly ProcessId[]): readonly ProcessId[] | undefined {
  const config = configIn(world);
  let unreached = world.processes.map(({ id }) => id).filter((id) => ids.includes(id));
  while (isQuorum(config, unreached)) {
    const others = beyondFirst(world, unreached);
    if (others.length === 0) return unreached;
    const side = unreached.filter((id) => !others.includes(id));
    if (isQuorum(config, side)) return side;
    unreached = others;
  }
  return undefined;
}

/** Those of these servers that the first one cannot reach, not even through the others. Without a cut, it reads one link for each. */
function beyondFirst(world: World<ZooKeeper>, ids: readonly ProcessId[]): ProcessId[] {
  const reached = ids.slice(0, 1);
  let beyond = ids.slice(1);
  for (const from of reached) {
    if (beyond.length === 0) break;
    const cutOff: ProcessId[] = [];
    for (const id of beyond) (isCut(world, from, id) ? cutOff : reached).push(id);
    beyond = cutOff;
  }
  return beyond;
}

/** The elected server that does not serve yet. A paused one can miss that the others have elected another since. */
function electedIn(world: World<ZooKeeper>, leads: readonly Lead[]): ProcessId | undefined {
  const config = configIn(world);
  if (leads.some((lead) => lead.serves && isQuorum(config, followersOf(world, lead.id)))) return undefined;
  // The voters of a new winner can still be in their final wait.
  const votesFor = ({ id }: Lead): number =>
    configOf(world, id).voters.filter((voter) => voteOf(processOf(world, voter))?.leader === id).length;
  return leads
    .filter(({ serves }) => !serves)
    .toSorted((a, b) => votesFor(a) - votesFor(b))
    .at(-1)?.id;
}

/** The voters that take a server for their leader, itself included. */
export const followersOf = (world: World<ZooKeeper>, leader: ProcessId): readonly ProcessId[] =>
  configOf(world, leader).voters.filter((id) => leaderKnownTo(processOf(world, id)) === leader);

/** Whether a server can exchange messages with a quorum of these servers. */
export const reachesQuorum = (world: World<ZooKeeper>, id: ProcessId, among: readonly ProcessId[]): boolean =>
  isQuorum(
    configOf(world, id),
    among.filter((other) => !isCut(world, id, other)),
  );

type Leading = Pick<Lead, 'id' | 'role'>;

function leadsIn(world: World<ZooKeeper>): readonly Lead[] {
  const { processes } = world;
  const leading = processes.flatMap((server) => {
    const context = contextOf(server);
    return context?.role?.type !== 'leader' ? [] : [{ id: server.id, role: context.role, context }];
  });
  const hasPromisedMore = ({ id: leader, role: { epoch } }: Leading): boolean =>
    isQuorum(
      configOf(world, leader),
      processes.filter(({ disk }) => disk.stable.acceptedEpoch > epoch).map(({ id }) => id),
    );
  const sizeOf = (leader: ProcessId): number => processes.filter((server) => leaderKnownTo(server) === leader).length;
  // If disks were lost, an epoch can have two leaders. Then most servers follow the newer one.
  const compare = (a: Leading, b: Leading): number =>
    a.role.epoch - b.role.epoch || (a === b ? 0 : sizeOf(a.id) - sizeOf(b.id));
  return leading
    .map((lead) => ({
      ...lead,
      serves: lead.role.serves,
      isStale:
        lead.role.serves &&
        (hasPromisedMore(lead) ||
          leading.some(
            (other) => other.role.serves && compare(other, lead) > 0 && !canDiverge(world, other.id, lead.id),
          )),
    }))
    .sort(compare);
}

export function findWrite(log: Vector<Transaction>, zxid: Zxid): Transaction | undefined {
  const found = at(
    log,
    lowerBound(log, (txn) => txn.zxid >= zxid),
  );
  return found?.zxid === zxid ? found : undefined;
}
export const hasWrite = (log: Vector<Transaction>, zxid: Zxid): boolean => findWrite(log, zxid) !== undefined;

/** Whether a leader has committed a write. */
export function isCommitted(world: World<ZooKeeper>, zxid: Zxid): boolean {
  const { log, length } = overviewOf(world).committed;
  const position = lowerBound(log, (txn) => txn.zxid >= zxid);
  return position < length && at(log, position)?.zxid === zxid;
}

/**
 * Whether a server knows that an entry of its log is committed. It has that only in memory, so a server that starts again does not know it
 * until it synchronizes with a leader. A dead one keeps the look that it had. At the beginning of a run, the servers know what they began with.
 */
export function isKnownTo(server: Server, slot: number, zxid: Zxid, world: World<ZooKeeper>): boolean {
  const { log, length } = overviewOf(world).committed;
  const isSure = slot < length && at(log, slot)?.zxid === zxid;
  const then = contextOf(server) === null ? (server.earlier ?? server) : server;
  const context = contextOf(then);
  const phase = placeOf(then)?.phase;
  // Without this rule, a new proposal is in its log before the COMMIT arrives (ZOOKEEPER-4394).
  if (phase === 'synchronization')
    return isSure && (!world.setup.rulesOff.includes('open-proposals-wait') || slot < Number(context?.applied));
  if (context !== null && (phase === 'broadcast' || context.committed > 0))
    return slot < context.committed && (isSure || !isShipped(world.setup) || wasAnswered(world, zxid));
  return then.earlier === null && isSure && slot < (context?.loaded ?? length);
}

/** Whether a client was told that a write is done. After disks were erased, a leader can lack it. */
const wasAnswered = ({ requests }: World<ZooKeeper>, zxid: Zxid): boolean =>
  [...slice(requests)].some(({ outcome }) => outcome?.type === 'answered' && outcome.result.zxid === zxid);

/** Whether a server looks for a leader, or follows one that has not finished its own election. */
function isElecting(world: World<ZooKeeper>, leads: readonly Lead[], id: ProcessId): boolean {
  const server = processOf(world, id);
  const place = placeOf(server);
  if (server?.status !== 'up' || place === null) return false;
  if (place.state === 'LOOKING') return true;
  const leader = leaderKnownTo(server);
  if (leader === null || leads.some((lead) => lead.id === leader)) return false;
  return isChosenBy(world, id, leader) && processOf(world, leader)?.status === 'up';
}

/**
 * Whether a server has chosen its leader in the present election of that leader. One that has stepped down is in a later round.
 * One that has restarted counts its rounds anew, but its old followers are past discovery.
 */
export function isChosenBy(world: World<ZooKeeper>, id: ProcessId, leader: ProcessId): boolean {
  const [own = 0, theirs = 0] = [id, leader].map((each) => contextOf(processOf(world, each))?.election.round);
  const server = processOf(world, id);
  return placeOf(server)?.phase === 'discovery' && leaderKnownTo(server) === leader && own >= theirs;
}

/** Whether the log counts in votes. The user can turn that rule off, and the paper does not have it. */
export const countsLog = ({ setup }: World<ZooKeeper>): boolean =>
  setup.config.variant !== 'paper' && !setup.rulesOff.includes('most-recent-leads');

/** Whether one vote beats another. */
export const beats = (world: World<ZooKeeper>, vote: Vote, other: Vote): boolean =>
  (countsLog(world) ? isBetter : isLarger)(world.setup.config, vote, other);

function bestVote(world: World<ZooKeeper>, electors: readonly ProcessId[]): Vote | null {
  let best: Vote | null = null;
  for (const id of electors) {
    const vote = voteOf(processOf(world, id));
    if (vote !== null && (best === null || beats(world, vote, best))) best = vote;
  }
  return best;
}

/** Whether the link between two servers is cut in at least one direction. */
export const isCut = (world: World<ZooKeeper>, a: ProcessId, b: ProcessId): boolean =>
  !isOpen(world, a, b) || !isOpen(world, b, a);

/** Whether messages pass in this direction. */
export const isOpen = (world: World<ZooKeeper>, from: ProcessId, to: ProcessId): boolean =>
  world.links[positionOf(world, from)]?.[positionOf(world, to)]?.cut !== true;
