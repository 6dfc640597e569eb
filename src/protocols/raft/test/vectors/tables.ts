import { readFileSync } from 'node:fs';
import { type ProcessId, processId } from '../../../../engine/kernel/ids';
import { alone } from '../../../shared/test/alone';
import type { Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { readRequest } from '../../explain/dialect/request-words';
import { type BackOff, hintOf, newestBelow, retryAt } from '../../model/back-off';
import { firstNew, isUpToDate, type Log, lastIndex, merge, type Position, termAt } from '../../model/log';
import { agreedIndex, type Members, membersOf, poll } from '../../model/members';
import { raft } from '../../model/protocol';
import { setupOf } from '../setup-fixture';
import { commitAfter, entry, logOf, type Terms, termsOf } from './server';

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
  readonly commit: readonly {
    readonly id: string;
    readonly matches: Terms;
    readonly log: Terms;
    readonly term: number;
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

const vectors: Vectors = JSON.parse(readFileSync(new URL('vectors.json', import.meta.url), 'utf8'));

const ids = (numbers: Terms): readonly ProcessId[] => numbers.map(processId);
const members = ({ voters, outgoing }: Lists): Members => ({ ...membersOf(ids(voters)), outgoing: ids(outgoing) });
const defined = <T>(values: Readonly<Record<string, T | null>>): Readonly<Record<string, T>> =>
  Object.fromEntries(Object.entries(values).flatMap(([key, value]) => (value === null ? [] : [[key, value]])));

const logs = { X: logOf([2, 2, 5, 5, 5]), Y: logOf([3, 3, 4, 4, 4], { index: 10, term: 3 }) };
const methods: readonly BackOff[] = ['one', 'length', 'term', 'hint'];

/** The vectors of `vectors.json`. */
export const tableRows = (): readonly Row[] => [
  ...vectors.agreed.map(({ known, expected, ...lists }) => {
    const index = agreedIndex(members(lists), (id) => defined(known)[id] ?? 0);
    return row(lists.id, 'the index that a majority has', expected, Number.isFinite(index) ? index : 'infinite');
  }),
  ...vectors.poll.map(({ votes, expected, ...lists }) =>
    row(lists.id, 'the result of an election', expected, poll(members(lists), defined(votes))),
  ),
  ...vectors.upToDate.map(({ id, own, candidate, granted }) =>
    row(id, 'who may lead', granted, isUpToDate(candidate, own)),
  ),
  ...vectors.newestBelow.map(({ id, log, index, term, expected }) =>
    row(id, 'the last entry up to a term', expected, newestBelow(logs[log], index, term)),
  ),
  ...vectors.probes.flatMap(({ id, leader, follower, ...expected }) =>
    methods.map((method) =>
      row(
        id,
        'how a leader finds the last shared entry',
        expected[method],
        probes(method, logOf(leader), logOf(follower)),
      ),
    ),
  ),
  ...vectors.append.map(({ id, log, previous, entries, after }) =>
    row(id, 'the log after new entries', after, termsOf(merge(logOf(log), previous.index, entries.map(entry)))),
  ),
  ...vectors.conflict.map(({ id, first, terms, expected }) =>
    row(id, 'the first entry that is new', expected, firstNew(logOf([1, 2, 3]), first - 1, terms.map(entry)) ?? 0),
  ),
  ...vectors.commit.map(({ id, matches, log, term, expected }) =>
    row(id, 'what a leader commits', expected, commitAfter({ log, term, matches })),
  ),
  ...vectors.sessions.map(({ id, requests, answers }) => row(id, 'what a client hears', answers, answersTo(requests))),
];

/** The entries that a leader asks about, up to the first that the follower has too. */
function probes(method: BackOff, leader: Log, follower: Log): Terms {
  const asked = [lastIndex(leader)];
  for (let index = lastIndex(leader); termAt(follower, index) !== termAt(leader, index);) {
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
