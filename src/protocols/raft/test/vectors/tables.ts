import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { type ProcessId, processId } from '../../../../kernel/ids';
import { slice, vectorOf } from '../../../../kernel/vector';
import { alone } from '../../../shared/test/alone';
import { readRequest } from '../../explain/dialect/request-words';
import { type BackOff, hintOf, newestBelow, retryAt } from '../../model/back-off';
import { emptyLog, firstNew, isUpToDate, type Log, lastIndex, merge, type Position, termAt } from '../../model/log';
import { agreedIndex, type Members, membersOf, poll } from '../../model/members';
import { raft } from '../../model/protocol';
import { setupOf } from '../setup-fixture';

/** Inputs and results of other implementations: etcd, HashiCorp Raft and the dissertation. */
interface Vectors {
  readonly agreed: readonly (Lists & { readonly known: Known; readonly expected: number | 'infinite' })[];
  readonly poll: readonly (Lists & {
    readonly votes: Readonly<Record<string, boolean | null>>;
    readonly expected: string;
  })[];
  readonly upToDate: readonly {
    readonly id: string;
    readonly own: Position;
    readonly candidate: Position;
    readonly granted: boolean;
  }[];
  readonly newestBelow: readonly {
    readonly id: string;
    readonly log: 'X' | 'Y';
    readonly index: number;
    readonly term: number;
    readonly expected: number;
  }[];
  readonly probes: readonly ({ readonly id: string; readonly leader: Terms; readonly follower: Terms } & Readonly<
    Record<BackOff, Terms>
  >)[];
  readonly append: readonly {
    readonly id: string;
    readonly log: Terms;
    readonly previous: Position;
    readonly entries: Terms;
    readonly after: Terms;
  }[];
  readonly conflict: readonly {
    readonly id: string;
    readonly first: number;
    readonly terms: Terms;
    readonly expected: number;
  }[];
  /** An answer is a value or an error. */
  readonly sessions: readonly {
    readonly id: string;
    readonly requests: readonly string[];
    readonly answers: readonly (string | null)[];
  }[];
}
interface Lists {
  readonly id: string;
  readonly voters: Terms;
  readonly outgoing: Terms;
}
type Known = Readonly<Record<string, number | null>>;
type Terms = readonly number[];

const vectors: Vectors = JSON.parse(readFileSync(new URL('vectors.json', import.meta.url), 'utf8'));

const ids = (numbers: Terms): readonly ProcessId[] => numbers.map(processId);
const members = ({ voters, outgoing }: Lists): Members => ({ ...membersOf(ids(voters)), outgoing: ids(outgoing) });
const entry = (term: number) => ({ term, command: { type: 'none' } }) as const;
const logOf = (terms: Terms, base: Position = { index: 0, term: 0 }): Log => ({
  ...{ ...emptyLog(membersOf([])), base, entries: vectorOf(terms.map(entry)) },
});
const defined = <T>(values: Readonly<Record<string, T | null>>): Readonly<Record<string, T>> =>
  Object.fromEntries(Object.entries(values).flatMap(([key, value]) => (value === null ? [] : [[key, value]])));

describe('raft agrees with other implementations', () => {
  it.each(vectors.agreed)('$id: the index that a majority has', ({ known, expected, ...lists }) => {
    const index = agreedIndex(members(lists), defined(known));
    expect(index === Number.POSITIVE_INFINITY ? 'infinite' : index).toBe(expected);
  });

  it.each(vectors.poll)('$id: the result of an election', ({ votes, expected, ...lists }) => {
    expect(poll(members(lists), defined(votes))).toBe(expected);
  });

  it.each(vectors.upToDate)('$id: who may lead', ({ own, candidate, granted }) => {
    expect(isUpToDate(candidate, own)).toBe(granted);
  });

  const logs = { X: logOf([2, 2, 5, 5, 5]), Y: logOf([3, 3, 4, 4, 4], { index: 10, term: 3 }) };
  it.each(vectors.newestBelow)('$id: the last entry up to a term', ({ log, index, term, expected }) => {
    expect(newestBelow(logs[log], index, term)).toBe(expected);
  });

  const methods: readonly BackOff[] = ['one', 'length', 'term', 'hint'];
  it.each(vectors.probes)('$id: how a leader finds the last shared entry', ({ leader, follower, ...expected }) => {
    for (const method of methods) expect(probes(method, logOf(leader), logOf(follower))).toEqual(expected[method]);
  });

  it.each(vectors.append)('$id: the log after new entries', ({ log, previous, entries, after }) => {
    const merged = merge(logOf(log), previous.index, entries.map(entry));
    expect(Array.from(slice(merged.entries), ({ term }) => term)).toEqual(after);
  });

  it.each(vectors.conflict)('$id: the first entry that is new', ({ first, terms, expected }) => {
    expect(firstNew(logOf([1, 2, 3]), first - 1, terms.map(entry)) ?? 0).toBe(expected);
  });

  it.each(vectors.sessions)('$id: what a client hears', ({ requests, answers }) => {
    expect(answersTo(requests)).toEqual(answers);
  });
});

/** The entries that a leader asks about, up to the first that the follower has too. */
function probes(method: BackOff, leader: Log, follower: Log): Terms {
  const asked = [lastIndex(leader)];
  for (let index = lastIndex(leader); termAt(follower, index) !== termAt(leader, index); ) {
    const hint = hintOf(method, follower, { index, term: termAt(leader, index) ?? 0 });
    index = retryAt(method, leader, index, hint);
    asked.push(index);
  }
  return asked;
}

/** Asks a server that is alone, and takes a snapshot after each entry. */
function answersTo(requests: readonly string[]): readonly (string | null)[] {
  const { config } = setupOf(1, { snapshotAfter: 1, reads: 'leader' });
  const server = alone(raft, { self: processId(1), kind: 'server', config });
  const lead = (): void => {
    server.ring('electionTimeout');
    server.save();
  };
  lead();
  return requests.flatMap((text) => {
    if (text === 'restart') {
      server.restart();
      lead();
      return [];
    }
    const read = readRequest(text.split(' '));
    if (!read.ok) throw new Error(`${text}: ${read.expected}`);
    server.ask(read.value);
    server.save();
    return server.answers().map(({ error, value }) => error ?? value);
  });
}
