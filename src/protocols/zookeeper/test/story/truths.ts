import type { ProcessId } from '../../../../engine/kernel/ids';
import type { Facts } from '../../../../engine/kernel/protocol';
import { toArray } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, type World } from '../../../../engine/kernel/world';
import type { LeaderRole, ZooKeeper } from '../../model/state';
import { parseZxid, shortZxid } from '../../model/zxid';

export type ZooKeeperWorld = World<ZooKeeper>;
export type Truth = (world: ZooKeeperWorld, values: Facts) => boolean;

export const named = ({ setup, processes }: ZooKeeperWorld, name: Facts[string] | undefined) =>
  processes.find(({ id }) => setup.processes.some((each) => each.id === id && each.name === name));
export const machine = (world: ZooKeeperWorld, name: Facts[string] | undefined) => {
  const server = named(world, name);
  return isRunning(server) ? server.state : null;
};
export const leadership = (world: ZooKeeperWorld, name: Facts[string] | undefined): LeaderRole | null => {
  const role = machine(world, name)?.context.role;
  return role?.type === 'leader' ? role : null;
};
/** Whether a server has counted enough votes, and waits for a better one. */
export const isFinalizing = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean =>
  phase(world, name) === 'looking finalizing';
export const serves = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean => {
  const place = machine(world, name)?.value;
  return place !== undefined && 'leading' in place && place.leading === 'broadcast';
};
/** The epoch of a server that leads and serves. */
export const servedEpoch = (world: ZooKeeperWorld, name: Facts[string] | undefined): number | null =>
  serves(world, name) ? (leadership(world, name)?.epoch ?? null) : null;
export const phase = (world: ZooKeeperWorld, name: Facts[string] | undefined): string =>
  Object.entries(machine(world, name)?.value ?? {})
    .flat()
    .join(' ');
export const isLeaving = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean =>
  phase(world, name).startsWith('leaving');
const hasNoRole = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean =>
  /^(looking|leaving)/.test(phase(world, name));
export const voters = ({ processes, setup }: ZooKeeperWorld) =>
  processes.filter(({ id }) => setup.config.voters.includes(id));

/** The world with the list of voters that this server has. */
export function countedBy(world: ZooKeeperWorld, name: Facts[string] | undefined): ZooKeeperWorld {
  const own = machine(world, name)?.context.config.voters;
  return own ? { ...world, setup: { ...world.setup, config: { ...world.setup.config, voters: own } } } : world;
}

/** A quorum by its definition: more than half of the weight in more than half of the groups. */
export function suffices({ setup: { config } }: ZooKeeperWorld, ids: readonly ProcessId[]): boolean {
  if (config.groups === null) return ids.filter((id) => config.voters.includes(id)).length * 2 > config.voters.length;
  const weight = (id: ProcessId): number => config.weights[id] ?? 1;
  const sum = (members: readonly ProcessId[]): number => members.map(weight).reduce((a, b) => a + b, 0);
  const groups = config.groups.filter((group) => sum(group) > 0);
  return (
    groups.filter((group) => sum(group.filter((id) => ids.includes(id))) * 2 > sum(group)).length * 2 > groups.length
  );
}

export const zxids = (world: ZooKeeperWorld, name: Facts[string] | undefined): readonly string[] =>
  toArray(machine(world, name)?.context.stable.history ?? named(world, name)?.disk.stable.history ?? ([] as never)).map(
    ({ zxid }) => shortZxid(zxid),
  );
const onDisk = (world: ZooKeeperWorld, name: Facts[string] | undefined): readonly string[] =>
  toArray(named(world, name)?.disk.stable.history ?? ([] as never)).map(({ zxid }) => shortZxid(zxid));
export const onDisks = (world: ZooKeeperWorld, zxid: Facts[string] | undefined): readonly ProcessId[] =>
  voters(world)
    .filter(({ disk }) => toArray(disk.stable.history).some((txn) => shortZxid(txn.zxid) === zxid))
    .map(({ id }) => id);
export const votesFor = (world: ZooKeeperWorld, name: Facts[string] | undefined): readonly ProcessId[] =>
  voters(world)
    .filter((server) => {
      if (!isRunning(server)) return false;
      const { currentVote, election, role } = server.state.context;
      return (role === null ? election.proposal : currentVote).leader === named(world, name)?.id;
    })
    .map(({ id }) => id);

/** Whether a log is the beginning of another one. */
const isBegun = (log: readonly string[], other: readonly string[]): boolean =>
  log.every((zxid, i) => other[i] === zxid);

/** Whether messages pass in this direction. */
export const isOpen = (
  world: ZooKeeperWorld,
  from: Facts[string] | undefined,
  to: Facts[string] | undefined,
): boolean => {
  const [i = -1, j = -1] = [from, to].map((name) =>
    world.processes.findIndex(({ id }) => id === named(world, name)?.id),
  );
  return i === j || world.links[i]?.[j]?.cut === false;
};

/** Whether a leader sends a snapshot to a server, or to any. */
export const sendsSnapshot = (world: ZooKeeperWorld, leader: Facts[string] | undefined, to?: Facts[string]): boolean =>
  Object.values(leadership(world, leader)?.learners ?? {}).some(
    ({ sid, syncMode }) => syncMode === 'SNAP' && (to === undefined || sid === named(world, to)?.id),
  );

/** Whether a server is stopped. */
const isDown = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean => !isRunning(named(world, name));

/** Whether a server leads and serves. */
const leads = ({ processes }: ZooKeeperWorld): boolean =>
  processes.some((server) => isRunning(server) && 'leading' in server.state.value);

/** Whether a majority follows a leader that serves. */
const hasServingMajority = (world: ZooKeeperWorld): boolean =>
  world.processes.some(({ id }) => {
    const followers = voters(world).filter((server) => {
      const role = isRunning(server) ? server.state.context.role : null;
      return server.id === id || (role?.type === 'learner' && role.leader === id);
    });
    const ids = followers.map((server) => server.id);
    return serves(world, nameIn(world, id)) && suffices(world, ids);
  });

/** The voters that follow a leader and can exchange messages with it, itself included. */
export const answering = (world: ZooKeeperWorld, name: Facts[string] | undefined): readonly ProcessId[] =>
  voters(world)
    .filter((server) => {
      if (nameIn(world, server.id) === name) return true;
      const role = isRunning(server) && server.status === 'up' ? server.state.context.role : null;
      const follows = role?.type === 'learner' && role.leader === named(world, name)?.id;
      const own = nameIn(world, server.id);
      return follows && isOpen(world, own, name) && isOpen(world, name, own);
    })
    .map(({ id }) => id);
const canCommit = (world: ZooKeeperWorld, name: Facts[string] | undefined): boolean =>
  suffices(world, answering(world, name));

/** The most writes that a leader has sent and not yet committed. */
const openWrites = (world: ZooKeeperWorld): number =>
  Math.max(...world.processes.map(({ id }) => leadership(world, nameIn(world, id))?.outstanding.length ?? 0));

/** Whether the range in a claim is exactly what a learner has and its leader has not. */
function mustDrop(world: ZooKeeperWorld, { name, learner, first, zxid, count }: Facts): boolean {
  const extra = zxids(world, learner).filter((each) => !zxids(world, name).includes(each));
  return extra[0] === first && extra.at(-1) === zxid && extra.length === count;
}

/** What must be true as long as the page says a claim. */
export const lastingTruths: Readonly<Record<string, Truth>> = {
  'zookeeper.story.claim.votes': (world) =>
    voters(world).filter((server) => isRunning(server) && 'looking' in server.state.value).length > 0,
  'zookeeper.story.claim.best': (world, { name }) =>
    votesFor(world, name).length > 1 && machine(world, name)?.context.role?.type !== 'learner',
  'zookeeper.story.claim.late.best': (world, { name, former, isOver }) =>
    votesFor(world, name).length > 1 && !(isOver && suffices(world, votesFor(world, former))),
  'zookeeper.story.claim.outdated': (world, { name, leader }) => {
    const role = machine(world, name)?.context.role;
    return votesFor(world, name).length > 1 && role?.type === 'learner' && role.leader === named(world, leader)?.id;
  },
  'zookeeper.story.claim.misled': (world, { name, leader }) => {
    const role = machine(world, name)?.context.role;
    return role?.type === 'learner' && role.leader === named(world, leader)?.id && isDown(world, leader);
  },
  'zookeeper.story.claim.unled': (world, { leader }) => {
    const up = voters(world).filter(({ status }) => status === 'up');
    const ids = up.map(({ id }) => id);
    const isFollowed = up.some((server) => {
      const role = isRunning(server) ? server.state.context.role : null;
      return role?.type === 'learner' && role.leader === named(world, leader)?.id;
    });
    return suffices(world, ids) && isFollowed && phase(world, leader).startsWith('looking');
  },
  'zookeeper.story.claim.awaitsDisk': (world, { name, kind }) => {
    const others = voters(world).filter(({ id, status }) => status === 'up' && !isLeaving(world, nameIn(world, id)));
    const ids = others.map(({ id }) => id);
    const isChosen = votesFor(world, name).some((id) => ids.includes(id));
    return isLeaving(world, name) && (kind === 'vote' ? !suffices(world, ids) : isChosen);
  },
  'zookeeper.story.claim.enough': (world, { name }) => suffices(world, votesFor(world, name)),
  'zookeeper.story.claim.elected': (world, { name }) =>
    leadership(world, name) !== null && !serves(world, name) && !hasServingMajority(world),
  'zookeeper.story.claim.joins': (world, { name, leader }) =>
    machine(world, name)?.context.role?.leader === named(world, leader)?.id &&
    phase(world, leader) === 'leading synchronization',
  'zookeeper.story.claim.promised': (world, { epoch }) =>
    suffices(
      world,
      world.processes.filter(({ disk }) => disk.stable.acceptedEpoch >= Number(epoch)).map(({ id }) => id),
    ) || world.setup.rulesOff.includes('accepted-epoch-on-disk'),
  'zookeeper.story.claim.serves': (world, { name, epoch }) =>
    serves(world, name) &&
    leadership(world, name)?.epoch === epoch &&
    !world.processes.some(({ id }) => (servedEpoch(world, nameIn(world, id)) ?? 0) > Number(epoch)),
  'zookeeper.story.claim.survives': (world, { name, zxid }) =>
    serves(world, name) && zxids(world, name).includes(String(zxid)) && suffices(world, onDisks(world, zxid)),
  'zookeeper.story.claim.lost': (world, { name, zxid }) =>
    serves(world, name) && !zxids(world, name).includes(String(zxid)) && !suffices(world, onDisks(world, zxid)),
  'zookeeper.story.claim.lastAcks': (world, { name }) => serves(world, name) && !canCommit(world, name),
  'zookeeper.story.claim.cutOff': (world, { name }) => serves(world, name) && !canCommit(world, name),
  'zookeeper.story.claim.several': (world) => openWrites(world) > 0,
  'zookeeper.story.claim.banned': (world, { name, leader, promised }) =>
    named(world, name)?.disk.stable.acceptedEpoch === promised && Number(promised) > (servedEpoch(world, leader) ?? 99),
  'zookeeper.story.claim.committed': (world, { zxid }) => suffices(world, onDisks(world, zxid)),
  'zookeeper.story.claim.onlyCommitted': (world, { zxid }) => suffices(world, onDisks(world, zxid)),
  'zookeeper.story.claim.answeredEarly': (world, { name, zxid }) => zxids(world, name).includes(String(zxid)),
  'zookeeper.story.claim.unsafe': (world, { zxid, have }) =>
    onDisks(world, zxid).length === have && !suffices(world, onDisks(world, zxid)),
  'zookeeper.story.claim.stranded': (world, { count }) => {
    const places = voters(world).map((server) => phase(world, nameIn(world, server.id)));
    const looking = places.filter((place) => place.startsWith('looking') || place === 'following discovery');
    return looking.length >= Number(count) && leads(world);
  },
  'zookeeper.story.claim.proposed': (world, { zxid, name }) =>
    leadership(world, name)?.outstanding.some(({ txn }) => shortZxid(txn.zxid) === zxid) === true,
  'zookeeper.story.claim.pending': (world, { zxid, have }) => onDisks(world, zxid).length === have,
  'zookeeper.story.claim.unheard': (world, { zxid, name }) =>
    suffices(world, onDisks(world, zxid)) &&
    leadership(world, name)?.outstanding.some(({ txn }) => shortZxid(txn.zxid) === zxid) === true,
  'zookeeper.story.claim.sync.drop': (world, values) => mustDrop(world, values),
  'zookeeper.story.claim.sync.replace': (world, values) => mustDrop(world, values),
  'zookeeper.story.claim.sync.dropped': (world, { learner, first, zxid }) =>
    !zxids(world, learner).some((each) => each === first || each === zxid),
  'zookeeper.story.claim.sync.empty': (world, { name, learner }) =>
    phase(world, learner).includes('broadcast') || sendsSnapshot(world, name, learner),
  'zookeeper.story.claim.sync.hasAll': (world, { name, learner }) =>
    !phase(world, learner).includes('broadcast') &&
    isBegun(zxids(world, learner), zxids(world, name)) &&
    !sendsSnapshot(world, name, learner),
  'zookeeper.story.claim.allDown': (world) => !world.processes.some((server) => server.status === 'up'),
  'zookeeper.story.claim.tooFew': (world, { up }) =>
    voters(world).filter((server) => server.status === 'up').length === up,
  'zookeeper.story.claim.exits': (world, { name }) => isDown(world, name),
  'story.act.slowDisk': (world, { name, factor }) => named(world, name)?.disk.slowness === factor,
  'story.act.skew': (world, { name, factor }) => named(world, name)?.skew === factor,
  'story.act.slowLink': (world, { name, factor }) =>
    world.links[world.processes.findIndex(({ id }) => id === named(world, name)?.id)]?.some(
      ({ slowness }) => slowness === factor,
    ) === true,
  'story.act.partition': (world, { groups, kind, alone, first, second }) => {
    const { links, processes } = world;
    const reach = links.map((row, i) => row.map(({ cut }, j) => i === j || !(cut || links[j]?.[i]?.cut)));
    for (const k of links.keys())
      for (const row of reach) if (row[k]) for (const j of links.keys()) row[j] ||= reach[k]?.[j] === true;
    const own = reach[processes.findIndex(({ id }) => id === named(world, alone)?.id)];
    const counted = kind === 'voters' ? voters(world) : kind === 'two' ? processes : null;
    if (counted !== null && Number(first) + Number(second) !== counted.length) return false;
    return groups === new Set(reach.map(String)).size && (kind !== 'one' || own?.filter(Boolean).length === 1);
  },
  'story.act.cut': (world, { from, to, kind }) =>
    // Several links can break at once.
    [from ?? null]
      .flat()
      .every((a) =>
        [to ?? null].flat().every((b) => !isOpen(world, a, b) && isOpen(world, b, a) === (kind === 'oneWay')),
      ),
  'story.act.crash': (world, { name }) => isDown(world, name),
  'story.act.die': (world, { name }) => isDown(world, name),
  'story.act.alreadyDown': (world, { name }) => isDown(world, name),
  'story.act.pause': (world, { name }) => named(world, name)?.status === 'paused',
  'story.act.resume': (world, { name }) => named(world, name)?.status === 'up',
  'story.act.start': (world, { name }) => named(world, name)?.status === 'up',
};

/** What must be true when the page begins to say a claim. */
export const firstTruths: Readonly<Record<string, Truth>> = {
  'zookeeper.story.claim.start.new': (world) => voters(world).every(({ disk }) => disk.stable.history.length === 0),
  'zookeeper.story.claim.start.equal': (world) =>
    new Set(voters(world).map(({ disk }) => toArray(disk.stable.history).at(-1)?.zxid)).size === 1,
  'zookeeper.story.claim.start.differ': (world) =>
    new Set(voters(world).map(({ disk }) => `${toArray(disk.stable.history).at(-1)?.zxid} ${disk.stable.currentEpoch}`))
      .size > 1,
  'zookeeper.story.claim.several': (world) => openWrites(world) > 1,
  'zookeeper.story.claim.regained': (world, { name }) => canCommit(world, name),
  // Some of these voters can have died or changed their vote since.
  'zookeeper.story.claim.counted': (world, { name, leader }) => {
    const received = Object.entries(machine(world, name)?.context.election.received ?? {});
    const voted = received.filter(([, vote]) => vote.leader === named(world, leader)?.id);
    return suffices(
      world,
      voted.map(([id]) => Number(id) as ProcessId),
    );
  },
  'zookeeper.story.claim.trial': leads,
  'zookeeper.story.claim.fetched': (world, { name, from }) =>
    leadership(world, name) !== null &&
    (!phase(world, from).startsWith('following') || String(zxids(world, name)) === String(zxids(world, from))),
  'zookeeper.story.claim.listed': (world, { name, of }) => machine(world, name)?.context.config.voters.length === of,
  'zookeeper.story.claim.twoQuorums': (world, { name, rival }) =>
    name !== rival && [name, rival].every((each) => serves(world, each) && canCommit(countedBy(world, each), each)),
  'zookeeper.story.claim.ownQuorum': (world, { name, zxid }) =>
    suffices(countedBy(world, name), onDisks(countedBy(world, name), zxid)),
  'zookeeper.story.claim.sync.equal': (world, { name }) =>
    world.processes.every((server) => {
      const role = isRunning(server) ? server.state.context.role : null;
      const own = world.setup.processes.find(({ id }) => id === server.id)?.name;
      const follows = role?.type === 'learner' && role.leader === named(world, name)?.id;
      return !follows || String(zxids(world, own)) === String(zxids(world, name));
    }) && !sendsSnapshot(world, name),
  'zookeeper.story.claim.sync.missing': (world, { name, zxid, count }) => {
    const writes = zxids(world, name);
    const first = writes.indexOf(String(zxid));
    return first >= 0 && first + Number(count) <= writes.length;
  },
  'zookeeper.story.claim.hole': (world, { name, zxid }) =>
    world.setup.rulesOff.includes('committed-log-complete') && zxids(world, name).includes(String(zxid)),
  'zookeeper.story.claim.ranOver': (world, { name, learner, zxid }) =>
    zxids(world, learner).includes(String(zxid)) && !zxids(world, name).includes(String(zxid)),
  'zookeeper.story.claim.sync.again': (world, { name, zxid }) => zxids(world, name).includes(String(zxid)),
  'zookeeper.story.claim.sync.snapshot': (world, { learner, name }) =>
    isBegun(zxids(world, learner), zxids(world, name)),
  'zookeeper.story.claim.stepsDown': (world, { name }) => hasNoRole(world, name),
  'zookeeper.story.claim.silent': (world, { name }) => hasNoRole(world, name),
  'zookeeper.story.claim.disconnects': (world, { name, learner }) =>
    !Object.values(leadership(world, name)?.learners ?? {}).some(({ sid }) => sid === named(world, learner)?.id),
  'zookeeper.story.claim.noticed': (world, { name, leader }) => hasNoRole(world, name) && isDown(world, leader),
  'zookeeper.story.claim.givesUp': (world, { name, leader }) => hasNoRole(world, name) && isDown(world, leader),
  'zookeeper.story.claim.follows': (world, { name, leader, log }) =>
    phase(world, name) === 'following broadcast' &&
    (log === 'same') === (String(onDisk(world, name)) === String(zxids(world, leader))) &&
    (log === 'behind') === zxids(world, leader).some((zxid) => !onDisk(world, name).includes(zxid)) &&
    (isDown(world, leader) || isBegun(zxids(world, name), zxids(world, leader))),
  'zookeeper.story.claim.observes': (world, { name }) => phase(world, name) === 'observing broadcast',
  'zookeeper.story.claim.refused': (world, { zxid }) =>
    voters(world).some((server) =>
      toArray(isRunning(server) ? server.state.context.stable.history : server.disk.stable.history).some(
        (txn) => txn.zxid === parseZxid(String(zxid)) && txn.body.type === 'error',
      ),
    ),
  'zookeeper.story.claim.noSide': (world) => !hasConnectedQuorum(world),
  'zookeeper.story.claim.notServing': (world, { name }) => lastOutcome(world) === 'lost' && hasNoRole(world, name),
  'zookeeper.story.claim.notReady': (world, { name }) =>
    lastOutcome(world) === 'lost' &&
    /^(following|observing|leading) (discovery|synchronization)/.test(phase(world, name)),
  'zookeeper.story.claim.unknown': (world) => lastOutcome(world) === 'lost',
  'zookeeper.story.claim.dropsRequest': (world, { name, how }) =>
    lastOutcome(world) === 'lost' &&
    (how === 'dies' || how === 'losesPower' ? isDown(world, name) : hasNoRole(world, name)),
  'zookeeper.story.claim.reads': (world) => lastOutcome(world) === 'answered',
  'zookeeper.story.claim.oldData': (world, { name }) =>
    lastOutcome(world) === 'answered' &&
    world.processes.some(
      (server) =>
        isRunning(server) &&
        'leading' in server.state.value &&
        server.state.context.applied > (machine(world, name)?.context.applied ?? 0),
    ),
};

/** How the request ended that got its outcome last. */
const lastOutcome = ({ requests }: ZooKeeperWorld): string | undefined =>
  toArray(requests)
    .flatMap(({ outcome }) => outcome ?? [])
    .toSorted((a, b) => a.step - b.step)
    .at(-1)?.type;

/** Whether some quorum is up and fully connected. Tries all sets of voters. */
function hasConnectedQuorum(world: ZooKeeperWorld): boolean {
  const up = voters(world).filter(({ status }) => status === 'up');
  const indexOf = (id: ProcessId): number => world.processes.findIndex((server) => server.id === id);
  const isOpen = (a: ProcessId, b: ProcessId): boolean => world.links[indexOf(a)]?.[indexOf(b)]?.cut !== true;
  for (let set = 0; set < 2 ** up.length; set++) {
    const ids = up.filter((_, i) => (set >> i) % 2 === 1).map(({ id }) => id);
    if (suffices(world, ids) && ids.every((a) => ids.every((b) => a === b || isOpen(a, b)))) return true;
  }
  return false;
}
