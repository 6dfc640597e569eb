import type { Finding } from '../../../../engine/contract/describe';
import { unordered } from '../../../../engine/kernel/agenda';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { at, lowerBound } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
import { isQuorum, isVoter, quorumSize } from '../../model/quorum-verifier';
import type { Proposal, ServerContext, ZooKeeper } from '../../model/state';
import { shortZxid, type Zxid } from '../../model/zxid';
import { contextOf, leaderKnownTo, leaderOf, logOf, placeOf } from '../ensemble';
import { survivors } from '../story/committed';
import { hasWrite, isCommitted, overviewOf } from '../story/overview';
import { sendersTo } from '../story/tallies';
import { reachedBy } from '../story/write-claims';
import { configIn, configOf } from '../voter-lists';
import { countOf } from './election';
import {
  decides,
  diskAtWork,
  finding,
  flightOf,
  hindrance,
  type Inquiry,
  lastStepOf,
  majority,
  serverOf,
  stepThat,
  underWay,
} from './inquiry';

/** A proposal without a quorum, with its leader. */
interface Open {
  readonly leader: ServerContext;
  readonly proposal: Proposal;
}

/** Every proposal without a quorum, ordered by zxid. */
export const openProposals = (world: World<ZooKeeper>): readonly Open[] =>
  overviewOf(world).leads.flatMap(({ context: leader, role }) =>
    role.outstanding.map((proposal) => ({ leader, proposal })),
  );

/** Why a server does not know a transaction to be committed. */
export function whyNotCommitted(inquiry: Inquiry, id: ProcessId, zxid: Zxid): readonly Finding[] {
  const open = openProposals(inquiry.world).filter(({ proposal }) => proposal.txn.zxid === zxid);
  const nearest = open.find(({ leader }) => leader.self === leaderKnownTo(serverOf(inquiry, id))) ?? open[0];
  const ignored = nearest === undefined ? [] : whyIgnored(inquiry, nearest.leader.self);
  if (nearest !== undefined && ignored.length === 0) return whyOpen(inquiry, nearest);
  return whyNotHeard(inquiry, id, zxid) ?? [...ignored, ...whyOrphaned(inquiry, zxid)];
}

/** The leader still waits for a quorum: who has acknowledged the proposal, and why the others have not. */
function whyOpen(inquiry: Inquiry, { leader, proposal }: Open): readonly Finding[] {
  const { config, self } = leader;
  const { acks, txn } = proposal;
  const { zxid } = txn;
  const proposed = lastStepOf(inquiry, self, (step) => decides(step, 'proposal', { zxid: shortZxid(zxid) }));
  const able = reachedBy(inquiry.world, self);
  // Without a quorum in reach, the write waits for the others, no matter how soon a disk is ready.
  const irrelevant = isQuorum(config, able) ? [] : able;
  const missing = soonestFirst(inquiry, self, zxid).filter((sid) => ![...acks, ...irrelevant].includes(sid));
  const most = config.voters.filter((sid) => [...acks, ...able].includes(sid));
  const reach = { can: config.groups === null && !isQuorum(config, most) ? most.length : 0, need: quorumSize(config) };
  const values = { ...reach, zxid: shortZxid(zxid), have: acks.length, own: acks.includes(self), leader: self };
  const reasons = missing.map((sid) =>
    sid === self ? ownDisk(inquiry, leader, zxid) : whyNoAck(inquiry, leader, sid, zxid),
  );
  return [
    finding('commit.acks', values, {
      holds: isQuorum(config, acks),
      count: countOf(leader, acks),
      step: proposed?.index ?? null,
    }),
    // If the write can never get its quorum, that is the main reason.
    ...(irrelevant.length > 0 ? [...reasons, majority(inquiry)] : [majority(inquiry), ...reasons]),
  ];
}

/** The voters of a leader, starting with those whose confirmations arrive first: from the network, and then from the disks. */
function soonestFirst({ world }: Inquiry, leader: ProcessId, zxid: Zxid): readonly ProcessId[] {
  const able = reachedBy(world, leader);
  const writing = unordered(world.agenda)
    .filter((item) => item.type === 'synced')
    .sort((a, b) => a.at - b.at)
    .map(({ process }) => process)
    .filter((sid) => able.includes(sid));
  const senders = sendersTo(world, leader).get(zxid) ?? [];
  return [...new Set([...senders, ...writing, ...configOf(world, leader).voters])];
}

/** A majority has promised a newer epoch, so an old leader can commit no new write. Empty for any other server. */
const whyIgnored = ({ world }: Inquiry, leader: ProcessId): readonly Finding[] =>
  overviewOf(world).leads.some(({ id, isStale }) => id === leader && isStale)
    ? [finding('commit.ignored', { leader }, { holds: false })]
    : [];

function ownDisk(inquiry: Inquiry, { self }: ServerContext, zxid: Zxid): Finding {
  return (
    waitingDisk(inquiry, self, zxid) ??
    finding('commit.ownDisk', { name: self, zxid: shortZxid(zxid) }, { holds: false })
  );
}

/** Says that a server's disk is writing a transaction now, or will with its next write. */
function waitingDisk(inquiry: Inquiry, id: ProcessId, zxid: Zxid): Finding | null {
  const disk = serverOf(inquiry, id)?.disk;
  if (disk === undefined || disk.writing === null) return null;
  if (hasWrite(disk.writing.stable.history, zxid)) return diskAtWork(inquiry, id);
  if (disk.next === null || !hasWrite(disk.next.stable.history, zxid)) return null;
  return finding('commit.nextWrite', { name: id, zxid: shortZxid(zxid) }, { holds: false, step: disk.next.cause });
}

/** Why one follower has not acknowledged a proposal. */
function whyNoAck(inquiry: Inquiry, leader: ServerContext, sid: ProcessId, zxid: Zxid): Finding {
  const apart = hindrance(inquiry, sid, leader.self);
  if (apart !== null) return apart;
  const context = contextOf(serverOf(inquiry, sid));
  if (context?.role?.type !== 'learner' || context.role.leader !== leader.self)
    return finding('commit.doesNotFollow', { who: [sid], leader: leader.self }, { holds: false });
  const going = flightOf(inquiry, leader.self, sid, (message) => message.type === 'PROPOSAL' && message.zxid === zxid);
  if (going !== null) return underWay(inquiry, going);
  const coming = flightOf(inquiry, sid, leader.self, (message) => message.type === 'ACK' && message.zxid === zxid);
  if (coming !== null) return underWay(inquiry, coming);
  const writes = waitingDisk(inquiry, sid, zxid);
  if (writes !== null) return writes;
  return finding('commit.noAck', { who: [sid] }, { holds: false });
}

/** A leader has committed the transaction, but this server does not know yet. Null if no leader has. */
function whyNotHeard(inquiry: Inquiry, id: ProcessId, zxid: Zxid): readonly Finding[] | null {
  if (!isCommitted(inquiry.world, zxid)) return null;
  const context = contextOf(serverOf(inquiry, id));
  const leader = leaderKnownTo(serverOf(inquiry, id));
  const committed = stepThat(inquiry, 'commit-quorum', { zxid: shortZxid(zxid) });
  const values = { name: id, zxid: shortZxid(zxid) };
  const first = finding('commit.committedAt', values, { holds: true, step: committed?.index ?? null });
  if (context === null || leader === null)
    return [first, hindrance(inquiry, id, id) ?? finding('commit.noLeader', { name: id }, { holds: false })];
  return [first, whyNotTold(inquiry, { id, leader, zxid })];
}

function whyNotTold(
  inquiry: Inquiry,
  { id, leader, zxid }: { readonly id: ProcessId; readonly leader: ProcessId; readonly zxid: Zxid },
): Finding {
  const own = serverOf(inquiry, id);
  if (own?.status === 'paused') return hindrance(inquiry, id, id) as Finding;
  const coming =
    flightOf(inquiry, leader, id, ({ type, zxid: its }) => (type === 'COMMIT' || type === 'INFORM') && its === zxid) ??
    flightOf(inquiry, leader, id, ({ type }) => type !== 'PING' && type !== 'NOTIFICATION');
  if (coming !== null) return underWay(inquiry, coming);
  const [ignored = hindrance(inquiry, leader, id)] = whyIgnored(inquiry, leader);
  return ignored ?? finding('commit.notTold', { name: id, leader }, { holds: false });
}

/** No leader proposes the transaction any longer. Whether it survives depends on who elects the next leader. */
function whyOrphaned(inquiry: Inquiry, zxid: Zxid): readonly Finding[] {
  const { world } = inquiry;
  const config = configIn(world);
  const holders = world.processes
    .filter((server) => isVoter(config, server.id) && hasWrite(server.disk.stable.history, zxid))
    .map(({ id }) => id);
  const leader = leaderOf(world);
  const server = leader === null || whyIgnored(inquiry, leader).length > 0 ? undefined : serverOf(inquiry, leader);
  const values = { zxid: shortZxid(zxid), have: holders.length, of: config.voters.length };
  const first = finding('commit.onDisks', values, {
    holds: isQuorum(config, holders),
    count: config.groups === null ? { have: holders.length, need: quorumSize(config) } : null,
  });
  if (server === undefined) {
    const isSafe = survivors(world, overviewOf(world).committed).some((txn) => txn.zxid === zxid);
    return [first, finding(isSafe ? 'commit.survives' : 'commit.nobodyLeads', {}, { holds: false })];
  }
  const has = hasWrite(logOf(server), zxid);
  const id = has ? 'commit.newLeaderHasIt' : 'commit.newLeaderLacksIt';
  return [first, finding(id, { leader: server.id }, { holds: false })];
}

/** Why a learner that serves clients is behind its leader. */
export function whyBehind(inquiry: Inquiry, id: ProcessId): readonly Finding[] {
  const gap = gapOf(inquiry, id);
  if (gap === null) return [];
  const { leader, own, next, last } = gap;
  const values = { name: id, leader, seen: shortZxid(own), last: shortZxid(last) };
  const away = hindrance(inquiry, id, leader);
  return [finding('behind.gap', values, { holds: false }), away ?? whyNotTold(inquiry, { id, leader, zxid: next })];
}

/** How far a learner in broadcast is behind its leader's commits. Null if it is not behind. */
export function gapOf(inquiry: Pick<Inquiry, 'world'>, id: ProcessId) {
  const server = inquiry.world.processes.find((each) => each.id === id);
  const context = contextOf(server);
  if (context?.role?.type !== 'learner' || placeOf(server)?.phase !== 'broadcast') return null;
  const { leader } = context.role;
  const ahead = contextOf(inquiry.world.processes.find((each) => each.id === leader));
  if (ahead?.role?.type !== 'leader') return null;
  const { history } = ahead.stable;
  const last = at(history, ahead.committed - 1)?.zxid;
  if (last === undefined || last <= context.lastProcessed) return null;
  const next =
    at(
      history,
      lowerBound(history, (txn) => txn.zxid > context.lastProcessed),
    )?.zxid ?? last;
  return { leader, own: context.lastProcessed, next, last };
}
