import type { Writable } from '../../../engine/kernel/code';
import { ask, type Decision, isWritten } from '../../../engine/kernel/decision';
import type { ProcessId } from '../../../engine/kernel/ids';
import { invalid, yesOrNo } from '../../shared/decisions';
import { isRecord } from '../../shared/fields';
import { peerOf } from './lead';
import {
  append,
  cutAfter,
  type Entry,
  entriesAfter,
  entryAt,
  type Log,
  lastIndex,
  lastPosition,
  type Position,
  termAt,
} from './log';
import type { Arrival } from './messages';
import type { Raft, RaftContext } from './state';

// The decisions that the user can write. Each function below gets the machine's own answer, and returns it in a run without code.

type AppendEntries = Arrival<'AppendEntries'>['message'];
type Positions = readonly Position[];
type Appending = { log: Positions; prevLogIndex: number; prevLogTerm?: number; entries: Positions };
type Indexes<Name extends string> = Readonly<Record<Name | 'lastIndex', number>>;

const firstEntry: Position = { index: 1, term: 1 };
const secondEntry: Position = { index: 2, term: 2 };

export const grantsVote = yesOrNo('grantsVote', {
  candidate: 1,
  votedFor: null,
  theirs: secondEntry,
  mine: firstEntry,
});
export const winsElection = yesOrNo('winsElection', { votes: 2, servers: 3 });

const anyAcceptance = yesOrNo('acceptsEntries', {
  log: [{ index: 0, term: 0 }, firstEntry],
  prevLogIndex: 1,
  prevLogTerm: 1,
  entries: [secondEntry],
});
export const acceptsEntries: Decision<Appending, boolean> = {
  name: anyAcceptance.name,
  // `log.find(…)` says yes with an entry.
  coerce: (answer, run) =>
    (isRecord(answer) && 'index' in answer && 'term' in answer) || anyAcceptance.coerce(answer, run),
  read(answer, { log, prevLogIndex }) {
    if (typeof answer !== 'boolean') return invalid('type', answer, 'true | false');
    return answer && prevLogIndex >= log.length ? invalid('gap', answer) : { answer };
  },
};

export const mergeLog: Decision<Appending, Positions> = {
  name: 'mergeLog',
  read(given, { log, prevLogIndex, entries }) {
    if (!Array.isArray(given) || given.length === 0) return invalid('type', given, '[{index: 0, term: 0}, …]');
    const answer: Position[] = [];
    for (const [index, entry] of given.entries()) {
      const known = [log[index], entries[index - prevLogIndex - 1]].find(
        (each) => isRecord(entry) && entry.index === index && entry.term === each?.term,
      );
      if (known === undefined) return invalid('foreignEntry', entry, String(index));
      answer.push(known);
    }
    return { answer };
  },
};

/** An index below `least` counts as `least`: figure 2 of the Raft paper, taken literally, can lower a commit index. */
function readIndex(answer: unknown, last: number, least = 0) {
  if (typeof answer !== 'number' || !Number.isInteger(answer)) return invalid('type', answer, `0..${last}`);
  return answer < 0 || answer > last ? invalid('outsideLog', answer) : { answer: Math.max(answer, least) };
}

export const followerCommit: Decision<
  Indexes<'commitIndex' | 'leaderCommit' | 'prevLogIndex' | 'entryCount'>,
  number
> = {
  name: 'followerCommit',
  read: (answer, input) => readIndex(answer, input.lastIndex, input.commitIndex),
};
export const newMatchIndex: Decision<Indexes<'confirmed' | 'matchIndex' | 'nextIndex'>, number> = {
  name: 'newMatchIndex',
  read: (answer, input) => readIndex(answer, input.lastIndex),
};
export const leaderCommit: Decision<
  { log: Positions; currentTerm: number; commitIndex: number; matchIndex: readonly number[] },
  number
> = {
  name: 'leaderCommit',
  read: (answer, { log, commitIndex }) => readIndex(answer, log.length - 1, commitIndex),
};

export const writable: Writable<Raft> = {
  rules: [grantsVote, winsElection, acceptsEntries, mergeLog, followerCommit, newMatchIndex, leaderCommit].map(
    ({ name }) => name,
  ),
  leavesOut: ({ config: { snapshotAfter, preVote, members }, processes }) => ({
    snapshotAfter: snapshotAfter !== null,
    preVote,
    learners: members.learners.length > 0,
    spares: processes.length > members.voters.length,
  }),
  refuses: ({ type }) => type === 'change',
};

const positions = (entries: readonly Entry[], after: number): Positions =>
  entries.map(({ term }, i) => ({ index: after + 1 + i, term }));
const positionsIn = (log: Log): Positions => [{ index: 0, term: 0 }, ...positions(entriesAfter(log, 0), 0)];

export function vote(
  shipped: boolean,
  { stable }: RaftContext,
  candidate: ProcessId,
  { index, term }: Position,
): boolean {
  if (!isWritten(grantsVote)) return shipped;
  const input = { candidate, votedFor: stable.votedFor, theirs: { index, term }, mine: lastPosition(stable.log) };
  return ask(grantsVote, input, shipped);
}

/** The function is asked only once the candidate's own vote is on disk. */
export function victory(shipped: boolean, { self, role, config }: RaftContext): boolean {
  if (!isWritten(winsElection) || role.type !== 'candidate' || !role.votes[self]) return shipped;
  const votes = Object.values(role.votes).filter(Boolean).length;
  return ask(winsElection, { votes, servers: config.members.voters.length }, shipped);
}

export function acceptance(shipped: boolean, log: Log, { previous, entries }: AppendEntries): boolean {
  if (!isWritten(acceptsEntries)) return shipped;
  const { index: prevLogIndex, term: prevLogTerm } = previous;
  const input = { log: positionsIn(log), prevLogIndex, prevLogTerm, entries: positions(entries, prevLogIndex) };
  return ask(acceptsEntries, input, shipped);
}

export function mergedLog(shipped: Log, log: Log, { previous, entries }: AppendEntries): Log {
  if (!isWritten(mergeLog)) return shipped;
  const input = { log: positionsIn(log), prevLogIndex: previous.index, entries: positions(entries, previous.index) };
  const merged = ask(mergeLog, input, positionsIn(shipped));
  const isOld = ({ index, term }: Position): boolean => termAt(log, index) === term;
  const firstNew = merged.find((each) => !isOld(each))?.index ?? merged.length;
  return merged
    .slice(firstNew)
    .flatMap((each) => (isOld(each) ? entryAt(log, each.index) : entries[each.index - previous.index - 1]) ?? [])
    .reduce(append, firstNew > lastIndex(log) ? log : cutAfter(log, firstNew - 1));
}

export function commitOfFollower(
  shipped: number,
  { commitIndex, stable }: RaftContext,
  message: AppendEntries,
): number {
  if (!isWritten(followerCommit)) return shipped;
  const input = {
    commitIndex,
    leaderCommit: message.commitIndex,
    prevLogIndex: message.previous.index,
    entryCount: message.entries.length,
    lastIndex: lastIndex(stable.log),
  };
  return ask(followerCommit, input, Math.max(commitIndex, shipped));
}

export function match(shipped: number, knows: RaftContext, from: ProcessId, confirmed: number): number {
  if (!isWritten(newMatchIndex)) return shipped;
  const { match: matchIndex, next: nextIndex } = peerOf(knows, from);
  return ask(newMatchIndex, { confirmed, matchIndex, nextIndex, lastIndex: lastIndex(knows.stable.log) }, shipped);
}

export function commitOfLeader(shipped: number, knows: RaftContext): number {
  if (!isWritten(leaderCommit)) return shipped;
  const { self, config, stable, durable, commitIndex } = knows;
  const matchIndex = config.members.voters.map((id) =>
    id === self ? lastIndex(durable.log) : peerOf(knows, id).match,
  );
  const input = { log: positionsIn(stable.log), currentTerm: stable.term, commitIndex, matchIndex };
  return ask(leaderCommit, input, Math.max(commitIndex, shipped));
}
