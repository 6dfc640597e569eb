import type { Case, Draw } from '../../../engine/contract/exam';
import { clusterSize, majorityOf, nearbyNumbers, oneOf, shuffled } from '../../shared/draws';
import type { Position } from '../model/log';

export function grantsVote(draw: Draw, size: number): Case {
  const [index, term] = [nearbyNumbers(draw, size), nearbyNumbers(draw, size)];
  const last = (): Position => (draw(0, 9) === 0 ? { index: 0, term: 0 } : { index: index(), term: term() });
  const [theirs, mine] = [last(), last()];
  const isUpToDate = (theirs.term - mine.term || theirs.index - mine.index) >= 0;
  const servers = clusterSize(draw, size);
  const candidate = draw(1, servers);
  const drawn = oneOf(draw, [null, null, null, candidate, draw(1, servers)]);
  // A request can come twice, but a candidate with an older log has not got the vote before.
  const votedFor = drawn === candidate && !isUpToDate ? null : drawn;
  return [{ candidate, votedFor, theirs, mine }, isUpToDate && (votedFor ?? candidate) === candidate];
}

/** A candidate stops counting when it has won. */
export function winsElection(draw: Draw, size: number): Case {
  const servers = draw(0, 9) === 0 ? 1 : clusterSize(draw, size);
  const votes = draw(1, majorityOf(servers));
  return [{ votes, servers }, votes === majorityOf(servers)];
}

export function acceptsEntries(draw: Draw, size: number): Case {
  const { leader, log, shared } = twoLogs(draw, size);
  const previous = oneOf(draw, leader.slice(oneOf(draw, [0, shared])));
  const entries = entriesAfter(draw, leader, previous.index);
  return [{ log, prevLogIndex: previous.index, prevLogTerm: previous.term, entries }, previous.index <= shared];
}

export function mergeLog(draw: Draw, size: number): Case {
  const { leader, log, shared } = twoLogs(draw, size);
  const prevLogIndex = oneOf(draw, [shared, draw(0, shared)]);
  const entries = entriesAfter(draw, leader, prevLogIndex);
  const end = prevLogIndex + entries.length;
  return [{ log, prevLogIndex, entries }, end <= shared ? log : leader.slice(0, end + 1)];
}

export function followerCommit(draw: Draw, size: number): Case {
  const index = nearbyNumbers(draw, size);
  const [prevLogIndex, entryCount, leaderCommit] = [index() - 1, oneOf(draw, [0, 1, draw(1, size)]), index()];
  const end = prevLogIndex + entryCount;
  const lastIndex = Math.max(end, index());
  // A restart forgets the commit index.
  const commitIndex = oneOf(draw, [0, Math.min(lastIndex, index() - 1)]);
  return [
    { commitIndex, leaderCommit, prevLogIndex, entryCount, lastIndex },
    Math.max(commitIndex, Math.min(leaderCommit, end)),
  ];
}

/** The leader has sent all that a reply confirms, and replies can overtake each other. */
export function newMatchIndex(draw: Draw, size: number): Case {
  const index = nearbyNumbers(draw, size);
  const [confirmed, matchIndex] = [index(), index()];
  const sent = Math.max(confirmed, matchIndex, index());
  return [
    { confirmed, matchIndex, nextIndex: sent + 1, lastIndex: Math.max(sent, index()) },
    Math.max(confirmed, matchIndex),
  ];
}

/** The leader decides after each confirmation, so its commit index fits all but the newest. */
export function leaderCommit(draw: Draw, size: number): Case {
  const { leader: log, term: currentTerm } = twoLogs(draw, size);
  const [inherited, last] = [log.findLastIndex(({ term }) => term < currentTerm), log.length - 1];
  const followers = Array.from({ length: clusterSize(draw, size) - 1 }, () => draw(oneOf(draw, [0, inherited]), last));
  const before = shuffled(draw, [draw(inherited, last), ...followers]);
  const sender = draw(0, followers.length);
  const matchIndex = before.map((match, i) => (i === sender ? draw(match, last) : match));
  const old = oneOf(draw, [0, inherited]);
  const committed = (matches: readonly number[]): number => {
    const onMajority = matches.toSorted((a, b) => b - a)[majorityOf(matches.length) - 1] ?? 0;
    return onMajority > inherited ? onMajority : old;
  };
  return [{ log, currentTerm, commitIndex: committed(before), matchIndex }, committed(matchIndex)];
}

interface TwoLogs {
  readonly leader: readonly Position[];
  /** That of the leader, whose log ends with it. */
  readonly term: number;
  readonly log: readonly Position[];
  /** The last index at which both agree. */
  readonly shared: number;
}

/** The logs of a leader and a follower. After they fork, each term adds to only one of them (Log Matching). */
function twoLogs(draw: Draw, size: number): TwoLogs {
  let term = nearbyNumbers(draw, size)();
  const leader: Position[] = [{ index: 0, term: 0 }];
  const append = (to: Position[], count: number): void => {
    for (let i = 0; i < count; i++) to.push({ index: to.length, term });
  };
  append(leader, draw(0, size));
  term += draw(0, 1);
  append(leader, draw(0, 2));
  const log = [...leader];
  const shared = log.length - 1;
  for (let terms = draw(0, 3); terms > 0; terms--) {
    append(oneOf(draw, [log, leader]), draw(1, 3));
    term += draw(1, 2);
  }
  append(leader, draw(1, size));
  return { leader, term, log, shared };
}

/** A heartbeat, a small batch, or all the rest. */
const entriesAfter = (draw: Draw, log: readonly Position[], index: number): readonly Position[] =>
  log.slice(index + 1, index + 1 + oneOf(draw, [0, draw(1, 4), log.length]));
