import type { Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { retryAt } from '../../model/back-off';
import { lastPosition, membersIn, termAt } from '../../model/log';
import { type At, logOf, membersWith, repeated, type Server, serverWith, type Terms } from './server';

/** The follower has [1, 2] and has committed 1. An answer is the confirmed index, or the hint of a refusal. */
const checks: readonly (readonly [id: string, previous: At, answer: number | At])[] = [
  ['V-RC-01', [0, 0], 1],
  ['V-RC-02', [1, 1], 1],
  ['V-RC-03', [2, 2], 2],
  ['V-RC-04', [1, 2], [1, 1]],
  ['V-RC-05', [3, 3], [2, 2]],
];

type Append = readonly [id: string, previous: At, entries: Terms, commit: number, after: After];
type After = readonly [isAccepted: boolean, log: Terms, commit: number];
/** The follower has [1, 2] and has committed nothing. */
const toShort: readonly Append[] = [
  ['V-RH-01', [3, 2], [], 3, [false, [1, 2], 0]],
  ['V-RH-02', [3, 3], [], 3, [false, [1, 2], 0]],
  ['V-RH-03', [1, 1], [], 1, [true, [1, 2], 1]],
  ['V-RH-05', [2, 2], [2, 2], 3, [true, [1, 2, 2, 2], 3]],
  ['V-RH-08', [1, 1], [], 3, [true, [1, 2], 1]],
  ['V-RH-10', [2, 2], [], 3, [true, [1, 2], 2]],
  ['V-RP-04', [2, 2], [2, 2, 2], 4, [true, [1, 2, 2, 2, 2], 4]],
];
/** The follower has [1, 2, 3] and has committed 1. */
const toLong: readonly Append[] = [
  ['V-RM-01', [2, 3], [4], 3, [false, [1, 2, 3], 1]],
  ['V-RM-02', [3, 4], [4], 3, [false, [1, 2, 3], 1]],
  ['V-RM-03', [3, 3], [], 3, [true, [1, 2, 3], 3]],
  ['V-RM-04', [3, 3], [], 4, [true, [1, 2, 3], 3]],
  ['V-RM-05', [3, 3], [], 2, [true, [1, 2, 3], 2]],
  ['V-RM-07', [0, 0], [], 3, [true, [1, 2, 3], 1]],
  ['V-RM-08', [3, 3], [4], 3, [true, [1, 2, 3, 4], 3]],
  ['V-RM-13', [1, 1], [4], 3, [true, [1, 4], 2]],
  ['V-RM-14', [0, 0], [4], 3, [false, [1, 2, 3], 1]],
  ['V-RM-15', [1, 1], [4, 4], 3, [true, [1, 4, 4], 3]],
];

/** The leader asks about its last entry. `next` is the entry that it asks about after the hint. */
const hints = [
  { id: 'V-RJ-05', leader: [1, 1, 1, 1], log: [1, 2, 2, 4, 4, 4], hint: [1, 1], next: [1, 1] },
  { id: 'V-RJ-07', leader: [2, ...repeated(5, 8)], log: [2, ...repeated(4, 5)], hint: [4, 6], next: [2, 1] },
  { id: 'V-RJ-08', leader: repeated(2, 5), log: [2, ...repeated(4, 7)], hint: [2, 1], next: [2, 1] },
  { id: 'V-RJ-09', leader: [1, 1, 3], log: [], base: [3, 5] as const, hint: [0, 3], next: [1, 2] },
];

function committedTo(commit: number, log: Terms): Server {
  const server = serverWith({ log, term: 4, backOff: 'hint' });
  server.append([log[commit - 1] ?? 0, commit], [], commit);
  return server;
}

/** What a follower does with entries and snapshots. */
export const followerRows = (): readonly Row[] => [
  ...checks.map(([id, previous, expected]) => {
    const [answer] = committedTo(1, [1, 2]).append(previous);
    const hint = answer?.type === 'Refused' && [answer.hint.term, answer.hint.index];
    return row(id, 'the consistency check', expected, answer?.type === 'Appended' ? answer.match : hint);
  }),
  ...toShort.map((each) => appended(committedTo(0, [1, 2]), each)),
  ...toLong.map((each) => appended(committedTo(1, [1, 2, 3]), each)),
  ...hints.map(({ id, leader, hint, next, ...start }) => {
    const [answer] = serverWith({ ...start, term: 5, backOff: 'hint' }).append([leader.at(-1) ?? 0, leader.length]);
    const title = 'the hint of a refusal, and the next question';
    if (answer?.type !== 'Refused') return row(id, title, [hint, next], answer?.type);
    const index = retryAt('hint', logOf(leader), leader.length, answer.hint);
    const ours = [
      [answer.hint.term, answer.hint.index],
      [termAt(logOf(leader), index), index],
    ];
    return row(id, title, [hint, next], ours);
  }),
  ...[3, 1].map((commit) => {
    const server = committedTo(2, [1, 2, 3]);
    server.append([3, 3], [], commit);
    return row('V-RP-14', 'a heartbeat never lowers the commit index', Math.max(2, commit), server.commit());
  }),
  ...snapshots(),
];

function appended(server: Server, [id, previous, entries, commit, after]: Append): Row {
  const [answer] = server.append(previous, entries, commit);
  const ours = [answer?.type === 'Appended', server.log(), server.commit()];
  return row(id, 'the answer, log and commit index after AppendEntries', after, ours);
}

function snapshots(): readonly Row[] {
  const installed = (server: Server, last: At, members = membersWith([1, 2, 3])) => {
    const before = server.knows().stable.log;
    server.install(last, members);
    const { log } = server.knows().stable;
    return { isIgnored: log === before, last: lastPosition(log), members: membersIn(log), rest: server.log() };
  };
  const empty = serverWith({ members: membersWith([1, 2]) });
  const first = { isIgnored: false, last: { index: 11, term: 11 }, members: membersWith([1, 2, 3]), rest: [] };
  const asLearner = membersWith([2, 3], [1]);
  const restOf = (log: Terms): Terms => installed(serverWith({ log }), [3, 5]).rest;
  return [
    row('V-SN-01', 'an empty follower takes a snapshot once', first, installed(empty, [11, 11])),
    row('V-SN-01', 'the same snapshot again', true, installed(empty, [11, 11]).isIgnored),
    row('V-SN-02', 'a snapshot of committed entries', true, installed(committedTo(1, [1, 1, 1]), [1, 1]).isIgnored),
    row(
      'V-SN-05',
      'a snapshot makes a voter a learner',
      asLearner,
      installed(serverWith(), [11, 11], asLearner).members,
    ),
    row('V-SN-15', 'the entries after a snapshot stay', [3, 3], restOf([1, 1, 2, 3, 3, 3, 3])),
    row('V-SN-16', 'a snapshot replaces a conflicting log', [], restOf([1, 1, 2, 2, 2, 2, 2])),
  ];
}
