import type { Finding } from '../../../../engine/contract/describe';
import type { Tally } from '../../../../engine/contract/story';
import { unordered } from '../../../../engine/kernel/agenda';
import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import type { Sentence } from '../../../../engine/kernel/sentence';
import { lowerBound } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { neededNote, tieTally } from '../../../shared/vote-tallies';
import type { ZooKeeperMessage } from '../../model/messages';
import { isQuorum, quorumSize, weightOf } from '../../model/quorum-verifier';
import type { ZooKeeper, ZooKeeperConfig } from '../../model/state';
import { epochOf, shortZxid, type Zxid, zxidOf } from '../../model/zxid';
import { contextOf, isLeaving, voteOf } from '../ensemble';
import { hasOwnLists, listText } from '../voter-lists';
import { adoptedCandidate } from './ballot';
import { hasCounted } from './election-claims';
import { isChosenBy, isCut, type Lead, type Overview, overviewOf } from './overview';
import { say } from './say';

/**
 * What the servers count: votes, promises of an epoch, new followers, and the confirmations of proposals. An old leader also
 * counts after a majority has left it, but that decides nothing: a newer leader can have committed its writes.
 */
export function tallies(world: World<ZooKeeper>): readonly Tally[] {
  const overview = overviewOf(world);
  // An elected server counts in vain once the others have given it up.
  const counting = overview.leads.filter(({ id, serves, isStale }) => (serves ? !isStale : id === overview.candidate));
  return [...votes(world, overview), ...counting.flatMap((lead) => countsOf(world, lead))];
}

/**
 * The votes for the leading candidate, or a tie, until the elected server announces an epoch. The best candidate leads once another
 * server votes for it. Before that, it is the one with the most votes.
 */
function votes(world: World<ZooKeeper>, overview: Overview): readonly Tally[] {
  const { config, electors, candidate: best } = overview;
  const cast = electors.flatMap((id) => voteOf(processOf(world, id))?.leader ?? []).filter((id) => id >= 0);
  const ranking = [...new Set(cast)]
    .map((id) => ({ id, votes: cast.filter((each) => each === id).length }))
    .sort((a, b) => b.votes - a.votes);
  const adopted = adoptedCandidate(world);
  if (adopted !== null)
    return votesFor(
      world,
      adopted,
      ranking.find(({ id }) => id !== adopted),
    );
  const [first, second] = ranking;
  if (best === null || first === undefined || second === undefined) return [];
  const needed = neededNote(
    quorumsOf(config, { have: [], coming: [], whyNot: (id) => obstacle(world, id, best) }, null),
  );
  const tie = tieTally(
    ranking.map(({ votes }) => votes),
    needed,
  );
  return tie === null ? votesFor(world, first.id, second) : [tie];
}

interface Rival {
  readonly id: ProcessId;
  readonly votes: number;
}

/** `rival` is the other candidate with the most votes. */
function votesFor(world: World<ZooKeeper>, candidate: ProcessId, rival: Rival | undefined): readonly Tally[] {
  const { config, leads, electors } = overviewOf(world);
  if (leads.some(({ id, role }) => id === candidate && role.epochIsFixed)) return [];
  // Some servers already follow the winner while others still vote.
  const have = config.voters.filter(
    (id) =>
      voteOf(processOf(world, id))?.leader === candidate && (electors.includes(id) || isChosenBy(world, id, candidate)),
  );
  const counters = have.filter((id) => hasCounted(world, id));
  const isEnough = isQuorum(config, have);
  const whyNot = (id: ProcessId): Finding => {
    const other = voteOf(processOf(world, id))?.leader;
    return other === undefined || other === candidate || isLeaving(processOf(world, id))
      ? obstacle(world, id, candidate)
      : why('votesElse', { name: nameIn(world, id), other: nameIn(world, other) });
  };
  const counted = counters.length > 0 ? say('note.countedBy', { who: counters.map((id) => nameIn(world, id)) }) : null;
  const quorums = quorumsOf(config, { have, coming: [], whyNot }, listName(world, config));
  const open =
    rival !== undefined && rival.votes >= have.length
      ? say('note.rival', { name: nameIn(world, rival.id), votes: rival.votes })
      : neededNote(quorums);
  return [
    {
      of: say('tally.votes', { name: nameIn(world, candidate) }),
      by: counters[0] ?? 'nobody',
      slot: null,
      value: null,
      era: 'vacant',
      enough: isEnough,
      note: counted ?? (isEnough ? say('note.notCounted') : open),
      quorums,
    },
  ];
}

function countsOf(world: World<ZooKeeper>, { id, role, context }: Lead): readonly Tally[] {
  const { config, stable } = context;
  const { epoch } = role;
  const whyNot = rememberEach((sid) => obstacle(world, sid, id));
  const count = (of: Sentence, have: readonly ProcessId[], senders: readonly ProcessId[] = []): Tally => {
    const coming = senders.filter((sid) => !have.includes(sid) && config.voters.includes(sid));
    return {
      of,
      by: id,
      slot: null,
      value: null,
      era: 'vacant',
      note: null,
      enough: isQuorum(config, have),
      quorums: quorumsOf(config, { have, coming, whyNot }, listName(world, config)),
    };
  };
  if (!role.serves && !role.epochIsFixed) return [];
  const senders = sendersTo(world, id);
  if (role.serves)
    return role.outstanding.map(({ txn: { zxid }, acks: have }) => ({
      ...count(say('tally.confirmed', { zxid: shortZxid(zxid) }), have, senders.get(zxid)),
      slot: lowerBound(stable.history, (txn) => txn.zxid >= zxid),
      era: epochOf(zxid),
    }));
  const confirming = senders.get(zxidOf(epoch, 0));
  // The promises stay until the next count has begun. Otherwise the page would announce their majority over empty boxes.
  return role.newLeaderAcks.length === 0 && confirming === undefined
    ? [count(say('tally.promises', { epoch }), role.epochAcks, senders.get('promise'))]
    : [count(say('tally.sameLog', { name: nameIn(world, id) }), role.newLeaderAcks, confirming)];
}

/**
 * The servers whose answers are on their way to a leader, by what they acknowledge. The first to arrive comes first, so that
 * each keeps its place in the quorum when it counts.
 */
export function sendersTo(
  world: World<ZooKeeper>,
  leader: ProcessId,
): ReadonlyMap<Zxid | 'promise', readonly ProcessId[]> {
  const senders = new Map<Zxid | 'promise', ProcessId[]>();
  const arriving = unordered(world.agenda).filter((item) => item.type === 'arrive' && item.to === leader);
  for (const item of arriving.sort((a, b) => a.at - b.at)) {
    if (item.type !== 'arrive' || item.parcel.type !== 'message') continue;
    const key = acknowledgedBy(item.parcel.message);
    if (key === null) continue;
    const known = senders.get(key);
    if (known === undefined) senders.set(key, [item.from]);
    else known.push(item.from);
  }
  return senders;
}

function acknowledgedBy(message: ZooKeeperMessage): Zxid | 'promise' | null {
  if (message.type === 'ACK') return message.zxid;
  return message.type === 'ACKEPOCH' && message.currentEpoch >= 0 ? 'promise' : null;
}

/** Many writes wait for the same servers, for the same reasons. */
function rememberEach<T>(make: (id: ProcessId) => T): (id: ProcessId) => T {
  const known = new Map<ProcessId, T>();
  return (id) => {
    const value = known.get(id) ?? make(id);
    known.set(id, value);
    return value;
  };
}

interface Count {
  readonly have: readonly ProcessId[];
  readonly coming: readonly ProcessId[];
  readonly whyNot: (id: ProcessId) => Finding;
}

const listName = (world: World<ZooKeeper>, config: ZooKeeperConfig): Sentence | null =>
  hasOwnLists(world) ? say('tally.among', { list: listText(world, config) }) : null;

function quorumsOf(config: ZooKeeperConfig, { have, coming, whyNot }: Count, list: Sentence | null): Tally['quorums'] {
  const quorum = (name: Sentence | null, members: readonly ProcessId[], need: number): Tally['quorums'][number] => {
    const isMember = (id: ProcessId): boolean => members.includes(id);
    const missing = members.filter((id) => !have.includes(id) && !coming.includes(id));
    return {
      name,
      need,
      ...(config.observers.length > 0 && { hasNonVoters: true }),
      have: [
        ...have.filter(isMember).map((id) => ({ id, coming: false })),
        ...coming.filter(isMember).map((id) => ({ id, coming: true })),
      ],
      missing: missing.map((id) => ({ id, why: whyNot(id) })),
    };
  };
  if (config.groups === null) return [quorum(list, config.voters, quorumSize(config))];
  return config.groups.map((group, i) =>
    quorum(say('tally.group', { number: i + 1 }), group, neededIn(config, group, have)),
  );
}

/** How many members of a group are needed, if those that count already come first. Members can have different weights. */
function neededIn(config: ZooKeeperConfig, group: readonly ProcessId[], have: readonly ProcessId[]): number {
  const half = group.reduce((sum, id) => sum + weightOf(config, id), 0) / 2;
  const counted = have.filter((id) => group.includes(id));
  const others = group.filter((id) => !have.includes(id)).sort((a, b) => weightOf(config, b) - weightOf(config, a));
  let weight = 0;
  const last = [...counted, ...others].findIndex((id) => {
    weight += weightOf(config, id);
    return weight > half;
  });
  return last + 1;
}

const why = (id: string, values: Facts): Finding => ({
  sentence: say(`why.${id}`, { ...values, count: 1 }),
  holds: false,
  count: null,
  step: null,
});

/** Why a voter does not count for a leader, or not yet. */
function obstacle(world: World<ZooKeeper>, id: ProcessId, leader: ProcessId): Finding {
  const server = processOf(world, id);
  const values = { name: nameIn(world, id) };
  if (!isRunning(server)) return why(server?.incarnation === 0 ? 'off' : 'down', values);
  if (server.status === 'paused') return why('paused', values);
  const role = contextOf(processOf(world, leader))?.role;
  const promised = server.disk.stable.acceptedEpoch;
  if (role?.type === 'leader' && role.epochIsFixed && promised > role.epoch)
    return why('promised', { ...values, epoch: promised });
  if (isCut(world, id, leader)) return why('cut', values);
  if (isLeaving(server)) return why('awaitsDisk', values);
  if (server.disk.writing !== null) return why('writes', values);
  return why('waits', values);
}
