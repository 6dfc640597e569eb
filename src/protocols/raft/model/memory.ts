import type { RequestId } from '../../../engine/kernel/ids';
import { mapGet, mapSet, type PersistentMap } from '../../../engine/kernel/persistent-map';
import type { Move } from '../../../engine/kernel/referee';
import { at, emptyVector, last, push, set, type Vector } from '../../../engine/kernel/vector';
import { type Command, writeIn } from './commands';
import { agreeAt, entryAt, isSame, isUpToDate, type Log, lastIndex, type Position, termAt } from './log';
import type { Raft, RaftContext } from './state';

/** What the invariants remember of one server. */
export interface Memory {
  /** The terms that it has won. */
  readonly won: PersistentMap<true>;
  /** By `keyOf`: the entries that it has appended as a leader, or had at its first start. Null before that. */
  readonly created: { readonly entries: PersistentMap<Stored> } | null;
  /** From index 1: what it has committed first. */
  readonly committed: Vector<Committed>;
  /** Other entries that it has committed at the same indexes. Correct Raft has none. */
  readonly rivals: readonly Committed[];
  /** By key: the writes that it has confirmed, each newer than the one before. */
  readonly confirmed: PersistentMap<Vector<Write>>;
  /** For each numbered command, the index of the entry with which it executed that first. */
  readonly executed: PersistentMap<number>;
  /** For each entry with such a command, its first answer. */
  readonly given: PersistentMap<string>;
}

interface Stored extends Position {
  readonly command: Command;
  /** The term of the entry before it. */
  readonly previous: number;
}
export interface Committed extends Position {
  /** Null if only a snapshot has the entry. Then its term is 0 too, unless it is the last one of the snapshot. */
  readonly command: Command | null;
  /** The term in which it was committed. */
  readonly in: number;
}
export interface Write extends Position {
  readonly request: RequestId;
  readonly command: Command;
  readonly value: string | null;
}
interface Execution {
  readonly client: string;
  readonly number: number;
  readonly index: number;
  /** False: the server has only repeated an earlier answer. */
  readonly isApplied: boolean;
  readonly answer: string;
}

/** What a server has done in one step. */
export interface Deed {
  /** Its answers to everything but writes, with the state that they come from. */
  readonly read: readonly {
    readonly request: RequestId;
    readonly value: string | null;
    readonly log: Log;
    readonly commitIndex: number;
  }[];
  /** An index that it has cleared as the leader of a term. */
  readonly removed: Position | null;
  readonly stored: readonly Stored[];
  readonly committed: readonly Committed[];
  readonly executed: readonly Execution[];
  readonly won: { readonly term: number; readonly log: Log } | null;
}

export const keyOf = (index: number, term: number): string => `${index}.${term}`;
export const commandOf = ({ client, number }: Execution): string => `${client} ${number}`;
export const answerOf = (execution: Execution): string => `${commandOf(execution)} ${execution.index}`;

/** What only a snapshot has can be anything. */
export const hasSameContent = (a: Committed, b: Committed): boolean =>
  a.term === 0 || b.term === 0 || (a.term === b.term && isSame(a.command, b.command));

export const first = (): Memory => ({
  ...{ won: null, created: null, committed: emptyVector(), rivals: [] },
  ...{ confirmed: null, executed: null, given: null },
});

const none: readonly never[] = [];

export function remember(memory: Memory, { before, after, effects }: Move<Raft>): readonly [Memory, Deed | null] {
  const was = before.state?.context ?? null;
  const now = after.state?.context ?? null;
  return now === null || isRoutine(was, now, effects) ? [memory, null] : rememberDeed(memory, was, now, effects);
}

type Effects = Move<Raft>['effects'];

/** Most steps win no election, change no log, commit nothing and answer no client. */
const isRoutine = (was: RaftContext | null, now: RaftContext, effects: Effects): boolean =>
  was !== null &&
  (now.role.type !== 'leader' || was.role.type === 'leader') &&
  now.commitIndex <= was.commitIndex &&
  now.stable.log === was.stable.log &&
  !effects.some(({ type }) => type === 'reply');

function rememberDeed(
  memory: Memory,
  was: RaftContext | null,
  now: RaftContext,
  effects: Effects,
): readonly [Memory, Deed] {
  const { log, term } = now.stable;
  const leads = now.role.type === 'leader';
  const hasWon = leads && was?.role.type !== 'leader';
  const led = was?.role.type === 'leader' && was.stable.term === term;
  const hasCommitted = now.commitIndex > (was?.commitIndex ?? 0);
  const isAppended = was?.stable.log !== log;
  const stored = isAppended ? storedIn(was?.stable.log, log) : none;
  const committed = hasCommitted ? committedIn(was, now) : none;
  const executed = hasCommitted ? executedIn(effects) : none;
  const read: Deed['read'][number][] = [];
  let { confirmed } = memory;
  for (const effect of effects) {
    if (effect.type !== 'reply' || effect.result.error !== null) continue;
    const { request, result } = effect;
    const place = was?.waiting.find((each) => each.request === request);
    const command = committed.find(({ index }) => index === place?.index)?.command ?? null;
    const write = writeIn(command);
    if (write === null) read.push({ request, value: result.value, log, commitIndex: now.commitIndex });
    if (write === null || place === undefined || command === null) continue;
    const value = write.type === 'set' ? write.value : result.value;
    confirmed = withWrite(confirmed, write.key, { request, index: place.index, term: place.term, command, value });
  }
  const { committed: all, rivals } = withCommits(memory, committed);
  const { executed: indexes, given } = executed.reduce(withExecution, memory);
  const next: Memory = {
    won: hasWon ? mapSet(memory.won, String(term), true) : memory.won,
    created: leads || led || memory.created === null ? withEntries(memory.created, stored) : memory.created,
    committed: all,
    rivals,
    confirmed,
    executed: indexes,
    given,
  };
  const removed = leads && led && isAppended ? removedIn(was.stable.log, now) : null;
  return [next, { read, removed, stored, committed, executed, won: hasWon ? { term, log } : null }];
}

export function storedAt(log: Log, index: number): Stored | undefined {
  const entry = entryAt(log, index);
  return entry && { index, term: entry.term, command: entry.command, previous: termAt(log, index - 1) ?? 0 };
}

/** The entries that a version of a log does not share with the one before. */
function storedIn(was: Log | undefined, log: Log): readonly Stored[] {
  // Starts at the end, because most steps change only the last few entries.
  let shared = was === undefined ? 0 : Math.min(lastIndex(was), lastIndex(log));
  while (was !== undefined && shared > log.base.index && !agreeAt(was, log, shared)) shared--;
  const stored: Stored[] = [];
  for (let index = Math.max(shared, log.base.index) + 1; index <= lastIndex(log); index++)
    stored.push(storedAt(log, index) as Stored);
  return stored;
}

/** The last entry is enough: to change an older one, a server must first delete this one. */
function removedIn(was: Log, { stable: { log, term } }: RaftContext): Position | null {
  const index = lastIndex(was);
  return index > log.base.index && !agreeAt(was, log, index) ? { index, term } : null;
}

/** A restarted server has forgotten its `commitIndex`, and commits its log again. */
function committedIn(
  was: RaftContext | null,
  { stable: { log, term }, commitIndex }: RaftContext,
): readonly Committed[] {
  // Its own snapshot keeps the past of its log. One from the leader can replace it.
  const kept = was !== null && agreeAt(was.stable.log, log, log.base.index) ? was.stable.log : log;
  const found: Committed[] = [];
  for (let index = (was?.commitIndex ?? 0) + 1; index <= commitIndex; index++) {
    const entry = entryAt(log, index) ?? entryAt(kept, index);
    found.push({ index, term: entry?.term ?? termAt(log, index) ?? 0, command: entry?.command ?? null, in: term });
  }
  return found;
}

function executedIn(effects: Effects): readonly Execution[] {
  const found: Execution[] = [];
  for (const effect of effects) {
    if (effect.type !== 'because' || effect.facts.client === undefined) continue;
    const { client, number = 0, index = 0, error, value } = effect.facts;
    const place = { client: String(client), number: Number(number), index: Number(index) };
    found.push({ ...place, isApplied: effect.rule === 'command-executed', answer: `${error} ${value}` });
  }
  return found;
}

const withFirst = <V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> =>
  mapGet(map, key) === undefined ? mapSet(map, key, value) : map;

const withEntries = (created: Memory['created'], stored: readonly Stored[]): Memory['created'] => ({
  entries: stored.reduce((map, each) => withFirst(map, keyOf(each.index, each.term), each), created?.entries ?? null),
});

type Executions = Pick<Memory, 'executed' | 'given'>;
const withExecution = ({ executed, given }: Executions, each: Execution): Executions => ({
  executed: each.isApplied ? withFirst(executed, commandOf(each), each.index) : executed,
  given: withFirst(given, answerOf(each), each.answer),
});

function withCommits({ committed, rivals }: Memory, entries: readonly Committed[]) {
  const next = { committed, rivals };
  for (const entry of entries) {
    const known = at(next.committed, entry.index - 1);
    const isKnown = (each: Committed): boolean => each.index === entry.index && hasSameContent(each, entry);
    if (known === undefined) next.committed = push(next.committed, entry);
    else if (known.term === 0) next.committed = set(next.committed, entry.index - 1, entry);
    else if (!isKnown(known) && !rivals.some(isKnown)) next.rivals = [...next.rivals, entry];
  }
  return next;
}

function withWrite(confirmed: Memory['confirmed'], key: string, write: Write): Memory['confirmed'] {
  const writes = mapGet(confirmed, key) ?? emptyVector<Write>();
  const newest = last(writes);
  return newest === undefined || isUpToDate(write, newest) ? mapSet(confirmed, key, push(writes, write)) : confirmed;
}
