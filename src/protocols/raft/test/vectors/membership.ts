import { processId } from '../../../../engine/kernel/ids';
import { outside, type Row } from '../../../shared/test/report';
import { row } from '../../../shared/test/vectors';
import { membersIn } from '../../model/log';
import { type Change, changeOne, enterJoint, leaveJoint, type Members, poll } from '../../model/members';
import { leaderWith, membersWith, type Server, serverWith, type Terms } from './server';

/** The voters at the start, then each change with its result. `v` is a voter, `l` a learner, and `r` removes a server. */
const changes: readonly (readonly [id: string, voters: Terms, ...steps: (readonly [string, string])[]])[] = [
  ['V-MA-01', [1], ['simple v2', '1 2']],
  ['V-MA-04', [1], ['simple v1', '1']],
  ['V-MA-05', [2], ['simple r4', '2']],
  ['V-MA-08', [1, 2], ['simple r1 v5', 'several-voters']],
  ['V-MA-09', [1, 2], ['simple r1 r2', 'no-voters']],
  ['V-MA-10', [1, 2], ['simple v3 v4', 'several-voters']],
  ['V-MA-13', [1, 2, 3], ['simple l2', '1 3 learners 2'], ['simple v2 l2', '1 3 learners 2'], ['simple v2', '1 2 3']],
  ['V-MA-14', [], ['enter', 'no-voters']],
  ['V-MA-15', [1], ['leave', 'not-joint']],
  ['V-MA-16', [1], ['enter', '1 && 1']],
  ['V-MA-17', [1], ['enter', '1 && 1'], ['enter', 'already-joint'], ['simple l15', 'already-joint']],
  ['V-MA-18', [1], ['enter r1 v2 v3 l4', '2 3 && 1 learners 4']],
  ['V-MA-19', [1], ['enter r1 v2 v3 l4', '2 3 && 1 learners 4'], ['leave', '2 3 learners 4']],
  ['V-MA-20', [1], ['enter v2 l1', '2 && 1 next 1']],
  ['V-MA-22', [1], ['enter r1 r2 r9 v2 v3 v4 v2 v3 v4 l2 l2 r4 r4 l1 l1', '3 && 1 learners 2 next 1']],
  ['V-MA-25', [1], ['simple v2', '1 2']],
];

function changed(members: Members, text: string): Members | string {
  const [how, ...words] = text.split(' ');
  const list = words.map((word): Change => {
    const type = word[0] === 'v' ? 'vote' : word[0] === 'l' ? 'learn' : 'leave';
    return { type, id: processId(Number(word.slice(1))) };
  });
  return how === 'leave' ? leaveJoint(members) : (how === 'enter' ? enterJoint : changeOne)(members, list);
}

const textOf = ({ voters, outgoing, learners, demoted }: Members): string =>
  Object.entries({ '&&': outgoing, learners, next: demoted }).reduce(
    (text, [name, ids]) => (ids.length === 0 ? text : `${text} ${name} ${ids.join(' ')}`),
    voters.join(' '),
  );

/** How the members change. */
export const membershipRows = (): readonly Row[] => [
  ...changes.flatMap(([id, voters, ...steps]) => {
    let members = membersWith(voters);
    return steps.map(([change, expected]) => {
      const after = changed(members, change);
      if (typeof after !== 'string') members = after;
      return row(id, 'the members after a change', expected, typeof after === 'string' ? after : textOf(after));
    });
  }),
  ...[...jointVotes(), overlap(), tooEarly(), ...fromTheLog()],
  outside('V-MC-07', 'a joint change that a client ends', 'the leader always ends it, as in section 4.3'),
];

const yes = (ids: Terms) => Object.fromEntries(ids.map((id) => [id, true]));
const upTo = (count: number, from = 1): Terms => Array.from({ length: count }, (_, i) => from + i);

function jointVotes(): readonly Row[] {
  const members = { ...membersWith(upTo(9, 4)), outgoing: upTo(3).map(processId) };
  const results = [4, 5].map((count) => poll(members, yes([1, 2, ...upTo(count, 4)])));
  return [row('V-MC-15', 'votes during a change from three servers to nine others', ['pending', 'won'], results)];
}

function overlap(): Row {
  const least = (count: number): number =>
    upTo(count).find((votes) => poll(membersWith(upTo(count)), yes(upTo(votes))) === 'won') ?? 0;
  const apart = upTo(24).filter((count) => least(count) + least(count + 1) <= count + 1);
  return row('V-MC-16', 'the majorities before and after one more server meet', [], apart);
}

function tooEarly(): Row {
  const server = leaderWith();
  server.ask('remove S3');
  return row('V-MC-17', 'no change before a commit in this term', 'BUSY', server.answers()[0]?.error);
}

function fromTheLog(): readonly Row[] {
  const withFive = (): Server => {
    const server = serverWith({ term: 1 });
    server.hear(2, {
      ...{ type: 'AppendEntries', term: 1, previous: { index: 0, term: 0 }, commitIndex: 0, round: 1 },
      entries: [4, 5].map((count) => ({ term: 1, command: { type: 'members', members: membersWith(upTo(count)) } })),
    });
    return server;
  };
  const [candidate, corrected] = [withFive(), withFive()];
  candidate.ring('electionTimeout');
  candidate.vote(2);
  corrected.append([1, 1], [2], 0, 2);
  return [
    row('V-MC-20', 'two votes of five, before the change is applied', 'leader', candidate.role()),
    row(
      'V-MC-23',
      'a follower loses the entry of a change',
      '1 2 3 4',
      textOf(membersIn(corrected.knows().stable.log)),
    ),
  ];
}
