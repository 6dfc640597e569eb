import { outside, type Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { appends, leaderWith, membersWith, type Server, serverAs, serverWith } from './server';

const roles = ['follower', 'candidate', 'leader'];
/** A server with this role in term 1. */
const inFirstTerm = (role: string): Server => serverAs(role, { term: role === 'follower' ? 1 : 0 });

const rounds = [
  { id: 'V-EL-01', servers: 1, yes: [], no: [], role: 'leader' },
  { id: 'V-EL-02', servers: 3, yes: [2, 3], no: [], role: 'leader' },
  { id: 'V-EL-03', servers: 3, yes: [2], no: [], role: 'leader' },
  { id: 'V-EL-04', servers: 5, yes: [2, 3, 4, 5], no: [], role: 'leader' },
  { id: 'V-EL-05', servers: 5, yes: [2, 3, 4], no: [], role: 'leader' },
  { id: 'V-EL-06', servers: 5, yes: [2, 3], no: [], role: 'leader' },
  { id: 'V-EL-09', servers: 5, yes: [2], no: [3, 4, 5], role: 'follower' },
  { id: 'V-EL-11', servers: 5, yes: [2], no: [], role: 'candidate' },
  { id: 'V-EL-13', servers: 5, yes: [], no: [], role: 'candidate' },
];
/** The voter has the log [2, 2]. The answers are for the last terms 0 to 3. */
const grid = [
  { id: 'V-EG-02', index: 1, granted: [false, false, false, true] },
  { id: 'V-EG-03', index: 2, granted: [false, false, true, true] },
  { id: 'V-EG-04', index: 3, granted: [false, false, true, true] },
];
const earlierVotes = [
  { id: 'V-EV-01', start: { term: 1 }, granted: true },
  { id: 'V-EV-06', start: { term: 1, votedFor: 3 }, granted: false },
  { id: 'V-ER-24', start: { term: 1, votedFor: 2 }, granted: true },
];
const fallbacks = [
  ...roles.map((role) => ({ id: 'V-ER-01', role, term: 2 })),
  { id: 'V-ER-03', role: 'candidate', term: 1 },
  { id: 'V-ER-04', role: 'candidate', term: 2 },
];

/** Votes, terms and roles of one server. */
export const electionRows = (): readonly Row[] => [
  ...rounds.map(({ id, servers, yes, no, role }) => {
    const server = serverAs('candidate', { servers });
    for (const from of yes) server.vote(from);
    for (const from of no) server.vote(from, false);
    return row(id, 'one round of votes', { role, term: 1 }, server.standing());
  }),
  ...grid.flatMap(({ id, index, granted }) =>
    (['RequestVote', 'PreVote'] as const).map((type) => {
      const answers = granted.map((_, term) => serverWith({ log: [2, 2] }).grants(type, 2, 3, [term, index]));
      return row(id, 'a vote and a pre-vote, by the end of the log', granted, answers);
    }),
  ),
  ...earlierVotes.map(({ id, start, granted }) =>
    row(id, 'one candidate in a term', granted, serverWith(start).grants('RequestVote', 2, 1, [0, 0])),
  ),
  ...fallbacks.map(({ id, role, term }) => {
    const server = inFirstTerm(role);
    server.append([0, 0], [], 0, term);
    return row(id, 'AppendEntries makes a follower', { role: 'follower', term }, server.standing());
  }),
  ...roles.flatMap(newerCandidate),
  ...[oldTerm(), oldEntries(), leaderTimesOut(), lateOwnVote(), ownVoteLast()],
  ...[...nonVoters(), ...requests(), firstHeartbeat(), ...preVotes()],
  outside('V-PV-08', 'pre-vote on some servers only', 'all servers of a run have the same configuration'),
];

function newerCandidate(role: string): readonly Row[] {
  return (['RequestVote', 'PreVote'] as const).map((type) => {
    const server = inFirstTerm(role);
    const state = () => ({ ...server.standing(), votedFor: server.knows().stable.votedFor });
    const before = state();
    const ours = [server.grants(type, 2, 2, [2, 42]), state()];
    return type === 'PreVote'
      ? row('V-ER-06', 'a pre-vote changes nothing', [true, before], ours)
      : row('V-ER-05', 'every role votes in a newer term', [true, { role: 'follower', term: 2, votedFor: 2 }], ours);
  });
}

function oldTerm(): Row {
  const server = serverWith({ term: 2 });
  const answers = server.append([0, 0], [1], 0, 1).map(({ type, term }) => [type, term]);
  return row('V-ER-02', 'AppendEntries of an older term', [[['Refused', 2]], []], [answers, server.log()]);
}

function oldEntries(): Row {
  const server = leaderWith({ log: [1, 2] });
  server.append([2, 2], [2], 0, 2);
  server.ask('set x 1');
  return row('V-ER-19', 'a leader ignores entries of an older leader', [1, 2, 3, 3], server.log());
}

function leaderTimesOut(): Row {
  const server = leaderWith();
  server.ring('electionTimeout');
  return row('V-ER-21', 'a leader does not campaign', { role: 'leader', term: 1 }, server.standing());
}

function lateOwnVote(): Row {
  const server = serverWith();
  server.plain.ring('electionTimeout');
  server.append([0, 0]);
  server.vote(3);
  return row('V-ER-22', 'the own vote is on disk after the election', 'follower', server.role());
}

function ownVoteLast(): Row {
  const { plain, role } = serverWith({ preVote: true });
  plain.ring('electionTimeout');
  for (const from of [2, 3]) plain.hear(from, { type: 'PreVoteReply', term: 1, granted: true });
  plain.hear(2, { type: 'Vote', term: 1, granted: true });
  const before = role();
  plain.save();
  return row('V-ER-23', 'the own vote counts once it is on disk', ['candidate', 'leader'], [before, role()]);
}

function nonVoters(): readonly Row[] {
  const [learner, stranger] = [membersWith([2, 3], [1]), membersWith([2, 3, 4])];
  const asked = (members: typeof learner): string => {
    const server = serverWith({ members, term: 1 });
    server.hear(2, { type: 'TimeoutNow', term: 1 });
    for (const from of [2, 3]) server.vote(from);
    return server.role();
  };
  const campaigns = [[1], [1, 2, 3], [], [2, 3]].map(
    (voters) => serverAs('candidate', { members: membersWith(voters) }).role() !== 'follower',
  );
  return [
    row('V-ER-26', 'a learner votes', true, serverWith({ members: learner }).grants('RequestVote', 2, 2, [11, 11])),
    row('V-ER-28', 'a server that is no member ignores TimeoutNow', 'follower', asked(stranger)),
    row('V-TR-14', 'a learner ignores TimeoutNow', 'follower', asked(learner)),
    row('V-ER-29', 'only voters campaign', [true, true, false, false], campaigns),
  ];
}

function requests(): readonly Row[] {
  const check = (id: string, server: Server, term: number, last: number): Row => {
    const request = { type: 'RequestVote', term, candidate: 1, last: { index: last, term: last }, asked: false };
    const sent = server.ring('electionTimeout');
    const expected = [[2, 3].map((to) => ({ to, ...request })), 'candidate', 1];
    return row(id, 'what a candidate asks', expected, [sent, server.role(), server.knows().stable.votedFor]);
  };
  return [
    check('V-ER-30', serverWith({ log: [1] }), 2, 1),
    check('V-ER-30', serverWith({ log: [1, 2] }), 3, 2),
    ...['follower', 'candidate'].map((role) => check('V-ET-05', inFirstTerm(role), 2, 0)),
  ];
}

function firstHeartbeat(): Row {
  const server = leaderWith();
  for (let i = 0; i < 10; i++) server.ask('set x 1');
  const expected = [2, 3].map((to) => ({ to, after: 0, entries: 0, commit: 0 }));
  return row('V-ET-04', 'a heartbeat before any answer', expected, appends(server.ring('heartbeat')));
}

function preVotes(): readonly Row[] {
  const follower = serverWith({ preVote: true, checkQuorum: true, term: 1 });
  follower.append([0, 0]);
  const [other, leader] = [3, 2].map((from) => follower.grants('PreVote', from, 2, [0, 0]));
  return [
    row('V-PV-10', 'a follower grants the pre-vote of its own leader', true, leader),
    row('V-PV-11', 'a follower grants no pre-vote against its leader', false, other),
  ];
}
