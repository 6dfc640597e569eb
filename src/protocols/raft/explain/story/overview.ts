import { isShipped } from '../../../../engine/kernel/code';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { oncePer } from '../../../../engine/kernel/once-per';
import { processOf, type World } from '../../../../engine/kernel/world';
import { acceptsLog } from '../../model/election';
import {
  agreeAt,
  isUpToDate,
  type Log,
  lastIndex,
  lastPosition,
  type Membership,
  membersIn,
  type Position,
  termAt,
} from '../../model/log';
import { isMajority, isVoter, type Members, votersOf } from '../../model/members';
import type { Raft, RaftContext, Stable } from '../../model/state';
import {
  contextOf,
  isOpen,
  leaders,
  livesOf,
  membersOf,
  newcomersOf,
  type Server,
  stableOf,
  stateOf,
  termOf,
} from '../cluster';

/** What only an observer of all servers can know. */
export interface Overview {
  /** Those that the leader counts. */
  readonly members: Members;
  readonly voters: readonly ProcessId[];
  /** The leader that nobody has replaced yet, and what it knows. */
  readonly leader: { readonly id: ProcessId; readonly context: RaftContext } | null;
  /** Leaders that a majority has left for a newer term. They can commit nothing more. */
  readonly stale: readonly ProcessId[];
  readonly committed: Committed;
}

interface Committed {
  /** The last committed entry, and a log that has it. */
  readonly log: Log | null;
  readonly index: number;
  /** Up to which entry each log is committed for sure. A snapshot can hide some of them. */
  readonly sources: readonly { readonly log: Log; readonly until: number }[];
}

export const overviewOf = oncePer((world: World<Raft>): Overview => {
  const leading = leaders(world);
  const stale = leading.filter((id) => isReplaced(world, id) || isLeft(world, id));
  const id = leading.find((each) => !stale.includes(each)) ?? null;
  const context = id === null ? null : contextOf(processOf(world, id));
  const members = id === null ? knownMembers(world) : membersOf(world, id);
  return {
    members,
    stale,
    committed: findCommitted(world, members, context),
    voters: votersOf(members),
    leader: id === null || context === null ? null : { id, context },
  };
});

/** Without a leader, the newest members that a majority of them has heard of. An old leader can have written newer ones alone. */
function knownMembers({ processes }: World<Raft>): Members {
  const lists = processes.map((server) => stableOf(server).log.memberships);
  const [own = []] = lists;
  // Usually the members have never changed.
  if (own.length === 1 && lists.every((list) => list.length === 1 && list[0]?.members === own[0]?.members))
    return (own[0] as Membership).members;
  // An operator's list is newer than all entries, wherever it stands.
  const forced = lists.flatMap((list, i) => (isUp(processes[i]) && list.at(-1)?.isForced ? list : []));
  const all = [...forced, ...lists.flat().toSorted((a, b) => b.index - a.index)];
  const isIn = (list: Log['memberships'], { index, members: { voters } }: Membership): boolean =>
    list.some((each) => each.index === index && each.members.voters.join() === voters.join());
  const known = all.find((each) =>
    areEnough(each.members, idsOf(processes.filter((_, i) => isIn(lists[i] ?? [], each)))),
  );
  return (known ?? (all[0] as Membership)).members;
}

const idsOf = (servers: readonly Server[]): readonly ProcessId[] => servers.map(({ id }) => id);

function isLeft(world: World<Raft>, id: ProcessId): boolean {
  const { term, log } = stableOf(processOf(world, id) as Server);
  const left = world.processes.filter((each) => each.disk.stable.term > term);
  return areEnough(membersIn(log), idsOf(left));
}

/**
 * Only a leader makes entries, so a newer entry proves that a newer leader was elected. But if servers have
 * lost their disks, a majority can follow the old leader again.
 */
function isReplaced({ processes }: World<Raft>, id: ProcessId): boolean {
  const own = stableOf(processes.find((each) => each.id === id) as Server);
  const hasSuccessor = processes.some((each) =>
    livesOf(each).some(
      (then) => (stateOf(then) === 'leader' ? termOf(then) : lastPosition(stableOf(then).log).term) > own.term,
    ),
  );
  const followers = processes.filter((each) => contextOf(each)?.leader === id && termOf(each) === own.term);
  return hasSuccessor && !areEnough(membersIn(own.log), idsOf(followers));
}

/**
 * What some server knows to be committed. If that server dies, the next leader learns it only with its own first commit. So an older
 * entry counts too if no server without it can win.
 */
function findCommitted(world: World<Raft>, members: Members, leader: RaftContext | null): Committed {
  const { processes, setup } = world;
  const sources = processes.map((server) => {
    const { log } = stableOf(server);
    let until = learnedBy(server);
    // If a rule is off, a leader can replace committed entries. The new ones are not committed before the leader says so.
    while (leader !== null && until > leader.commitIndex && termAt(log, until) === leader.stable.term) until--;
    return { log, until };
  });
  const newest = sources.reduce((best, each) => (each.until > best.until ? each : best));
  const known = { log: newest.until > 0 ? newest.log : null, index: newest.until, sources };
  if (!isShipped(setup)) return known;
  const logs = processes.filter(({ id }) => isVoter(members, id)).map((server) => stableOf(server).log);
  const log = leader?.stable.log ?? logs.reduce((best, each) => (isNewer(each, best) ? each : best), logs[0] as Log);
  let index = lastIndex(log);
  // Without the empty entry, no commit follows soon, and the story says that the entry waits.
  while (setup.config.noOp === false && index > known.index && !mayBeCommitted(world, log, index)) index--;
  while (
    index > known.index &&
    (termAt(log, index) === leader?.stable.term || !isNeeded(world, members, { log, index, now: leader?.stable.term }))
  )
    index--;
  return index > known.index ? { log, index, sources: [...sources, { log, until: index }] } : known;
}

/** Whether an entry is older than the run, or a server has once committed that far. It can have lost its disk since. */
const mayBeCommitted = ({ processes, setup }: World<Raft>, log: Log, index: number): boolean =>
  setup.processes.some(({ stable }) => agreeAt(stable.log, log, index)) ||
  processes.flatMap(livesOf).some((then) => (contextOf(then)?.commitIndex ?? 0) >= index);

/** Up to which entry a server has ever known that its log is committed. After a start it does not know that, but it stays true. */
export function learnedBy(server: Server): number {
  const { log } = stableOf(server);
  const known = livesOf(server).map((then) => {
    let index = Math.min(contextOf(then)?.commitIndex ?? 0, lastIndex(log));
    while (index > log.base.index && !agreeAt(stableOf(then).log, log, index)) index--;
    return index;
  });
  return Math.max(log.base.index, ...known);
}

const isNewer = (log: Log, other: Log): boolean => !isUpToDate(lastPosition(other), lastPosition(log));

interface OldEntry {
  readonly log: Log;
  readonly index: number;
  /** The term of the leader. Its own entries protect older ones only once it has committed them. */
  readonly now: number | undefined;
}

/** Whether a majority has an entry on disk, and no server without it can win an election. */
function isNeeded({ processes, setup }: World<Raft>, members: Members, { log, index, now }: OldEntry): boolean {
  const lastOld = (other: Log): Position => {
    let end = lastIndex(other);
    while (end > other.base.index && termAt(other, end) === now) end--;
    return { index: end, term: termAt(other, end) ?? 0 };
  };
  const has = ({ log: other }: Stable): boolean => index <= other.base.index || agreeAt(other, log, index);
  const holders = idsOf(processes.filter(({ disk }) => has(disk.stable)));
  // The members could have changed since the entry was committed.
  const first = log.memberships.findLast((each) => each.index <= index)?.members ?? members;
  if (!areEnough(members, holders) && !areEnough(first, holders)) return false;
  return processes.every((server) => {
    if (has(stableOf(server))) return true;
    const last = lastOld(stableOf(server).log);
    const voters = processes.filter(({ disk }) =>
      acceptsLog(setup.rulesOff, { type: 'RequestVote', last }, lastOld(disk.stable.log)),
    );
    // While the members change, each candidate counts those in its own log.
    return !areEnough(membersIn(stableOf(server).log), idsOf(voters));
  });
}

/** Whether a majority has a committed entry on disk. */
export function isSafe(world: World<Raft>, index: number): boolean {
  const { committed, members } = overviewOf(world);
  const { log } = committed;
  if (log === null || index <= log.base.index) return index <= (log?.base.index ?? 0);
  return index <= lastIndex(log) && areEnough(members, disksWith(world, log, index));
}

/** The last entry of a log that is committed. Everything before it is committed too. */
export function committedIn({ committed }: Overview, log: Log): number {
  const isShared = (index: number): boolean =>
    committed.sources.some(
      (each) => each.log.base.index <= index && index <= each.until && agreeAt(each.log, log, index),
    );
  let index = Math.min(lastIndex(log), committed.index);
  while (index > log.base.index && !isShared(index)) index--;
  return index;
}

export const isUp = (server: Server | undefined): boolean => server?.status === 'up';

/** Whether messages can go both ways between two running servers. */
export function areLinked(world: World<Raft>, a: ProcessId, b: ProcessId): boolean {
  return (
    isUp(processOf(world, a)) && isUp(processOf(world, b)) && (a === b || (isOpen(world, a, b) && isOpen(world, b, a)))
  );
}

/** The voters that can exchange messages with a running server, itself included. It counts only the members in its own log. */
export const reachedBy = (world: World<Raft>, id: ProcessId): readonly ProcessId[] =>
  votersOf(membersOf(world, id)).filter((each) => areLinked(world, each, id));

/** Whether these servers can decide something. During a joint change, both lists need a majority. */
export const areEnough = (members: Members, ids: readonly ProcessId[]): boolean =>
  isMajority(members, (id) => ids.includes(id));

/** Whether a server can exchange messages with a majority. Otherwise it cannot win an election. */
export const reachesMajority = (world: World<Raft>, id: ProcessId): boolean =>
  isMajority(membersOf(world, id), (each) => areLinked(world, each, id));

/** Whether the messages of a server reach a majority, although too few answers can come back. Its requests still raise their terms. */
export function isDeaf(world: World<Raft>, id: ProcessId): boolean {
  const hearers = world.processes.filter((each) => isUp(each) && (each.id === id || isOpen(world, id, each.id)));
  return isUp(processOf(world, id)) && areEnough(membersOf(world, id), idsOf(hearers)) && !reachesMajority(world, id);
}

/** Whether a leader may be able to commit something new. Voters that it adds now can give it a majority. */
export const canCommit = (world: World<Raft>, id: ProcessId): boolean =>
  reachesMajority(world, id) || newcomersOf(world, id).length > 0;

/** Whether a server could win an election if the network and the logs allow it. */
export const canAnyWin = (world: World<Raft>): boolean =>
  world.processes.some(({ id }) => isVoter(membersOf(world, id), id) && reachesMajority(world, id));

/** The voters that have the entry of a log on disk, or in the snapshot there. */
export const disksWith = (world: World<Raft>, of: Log, index: number): readonly ProcessId[] =>
  overviewOf(world).voters.filter((id) => hasSaved(processOf(world, id), of, index));

/** The same with the servers that have no vote. A sentence that counts disks must match the cards. */
export const allDisksWith = ({ processes }: World<Raft>, of: Log, index: number): readonly ProcessId[] =>
  idsOf(processes.filter((server) => hasSaved(server, of, index)));

function hasSaved(server: Server | undefined, of: Log, index: number): boolean {
  const log = server?.disk.stable.log;
  return log !== undefined && (index < log.base.index || agreeAt(log, of, index));
}

/** Whether two lists need the same majorities. */
export const haveSameVoters = (a: Members, b: Members): boolean =>
  a.voters.join() === b.voters.join() && a.outgoing.join() === b.outgoing.join();
