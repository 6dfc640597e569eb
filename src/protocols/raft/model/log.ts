import { at, emptyVector, last, push, take, toArray, type Vector, vectorOf } from '../../../engine/kernel/vector';
import type { Command } from './commands';
import type { Members } from './members';

export interface Entry {
  readonly term: number;
  readonly command: Command;
}

/** The position of an entry. Two logs that agree on one entry agree on all entries before it (Log Matching). */
export interface Position {
  readonly index: number;
  readonly term: number;
}

/** The entries after a snapshot. The first entry of a run has index 1. */
export interface Log {
  /** The last entry that the snapshot covers. */
  readonly base: Position;
  readonly entries: Vector<Entry>;
  /** Each membership in the log with the index of its entry, the newest last. The first one is from the snapshot. */
  readonly memberships: readonly Membership[];
}
export interface Membership {
  readonly index: number;
  readonly members: Members;
  /** An operator has set it, so it is in no entry. */
  readonly isForced?: true;
}

export const emptyLog = (members: Members): Log => ({
  ...{ base: { index: 0, term: 0 }, entries: emptyVector(), memberships: [{ index: 0, members }] },
});

export const lastIndex = ({ base, entries }: Log): number => base.index + entries.length;
export const lastPosition = (log: Log): Position => ({
  index: lastIndex(log),
  term: last(log.entries)?.term ?? log.base.term,
});

/** The entry at an index, unless it is in the snapshot or does not exist yet. */
export const entryAt = ({ base, entries }: Log, index: number): Entry | undefined =>
  index > base.index ? at(entries, index - base.index - 1) : undefined;

export const termAt = (log: Log, index: number): number | null =>
  index === log.base.index ? log.base.term : (entryAt(log, index)?.term ?? null);

/** Whether two commands are equal. Nobody sees the command of an entry that only a snapshot has. */
export const isSame = (a: Command | null | undefined, b: Command | null | undefined): boolean =>
  a === b || a == null || b == null || JSON.stringify(a) === JSON.stringify(b);

/**
 * Whether two logs have the same entry at an index. Raft compares only index and term. But after a disk was lost or with a rule off,
 * two leaders of one term can create different entries, and an observer must see that.
 */
export const agreeAt = (a: Log, b: Log, index: number): boolean =>
  termAt(a, index) === termAt(b, index) && isSame(entryAt(a, index)?.command, entryAt(b, index)?.command);

/** Whether a log has an entry after its snapshot. */
export const hasEntry = (
  log: Log,
  { index, term, command }: Position & { readonly command: Command | null },
): boolean => termAt(log, index) === term && isSame(entryAt(log, index)?.command, command);

export const entriesAfter = (log: Log, index: number, limit = Number.POSITIVE_INFINITY): readonly Entry[] =>
  toArray(log.entries, index - log.base.index, index - log.base.index + limit);

/** A server obeys the newest membership in its log, even before it is committed (section 4.1). */
export const membersIn = ({ memberships }: Log): Members => newest(memberships).members;
export const newestMembership = ({ memberships }: Log): Membership => newest(memberships);
const newest = (memberships: readonly Membership[]): Membership => memberships[memberships.length - 1] as Membership;

/** Replaces all memberships, and keeps the entries. The list stands at the base, so no leader can cut it off. */
export const forceMembers = (log: Log, members: Members): Log => ({
  ...log,
  memberships: [{ index: log.base.index, members, isForced: true }],
});

export function append(log: Log, entry: Entry): Log {
  const { command } = entry;
  const index = lastIndex(log) + 1;
  return {
    base: log.base,
    entries: push(log.entries, entry),
    memberships:
      command.type === 'members' ? [...log.memberships, { index, members: command.members }] : log.memberships,
  };
}

/** Deletes all entries after an index. An older membership can become valid again (section 4.1). */
export const cutAfter = ({ base, entries, memberships }: Log, index: number): Log => ({
  base,
  entries: take(entries, Math.max(0, index - base.index)),
  memberships: memberships.filter((each) => each.index <= Math.max(index, base.index)),
});

/** The first of these entries that is missing in the log, or has another term there. Null if the log has all of them. */
export function firstNew(log: Log, after: number, entries: readonly Entry[]): number | null {
  const found = entries.findIndex(
    ({ term }, i) => after + 1 + i > log.base.index && termAt(log, after + 1 + i) !== term,
  );
  return found === -1 ? null : after + 1 + found;
}

/**
 * Figure 3.1, AppendEntries, steps 3 and 4. A log loses entries only if they conflict: a late message must not delete
 * newer ones.
 */
export function merge(log: Log, after: number, entries: readonly Entry[]): Log {
  const from = firstNew(log, after, entries);
  if (from === null) return log;
  const kept = from > lastIndex(log) ? log : cutAfter(log, from - 1);
  return entries.slice(from - after - 1).reduce(append, kept);
}

/** Replaces the entries up to an index by a snapshot (section 5.1). */
export function compact(log: Log, index: number): Log {
  const term = termAt(log, index);
  if (term === null || index <= log.base.index) return log;
  // The entry with the current membership may be dropped here, so the snapshot keeps that membership.
  const covering = log.memberships.findLast((each) => each.index <= index) ?? newest(log.memberships);
  return {
    base: { index, term },
    entries: vectorOf(entriesAfter(log, index)),
    memberships: [covering, ...log.memberships.filter((each) => each.index > index)],
  };
}

/**
 * Whether a log that ends here may lead someone whose log ends there: the newer last term wins, then the longer log
 * (section 3.6.1). The length alone is not enough: a long log from an old term can lack committed entries.
 */
export const isUpToDate = (own: Position, other: Position): boolean =>
  own.term !== other.term ? own.term > other.term : own.index >= other.index;
