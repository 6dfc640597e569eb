import { expect, it } from 'vitest';
import { explained, numbered } from '../../../../test/explained';

/** `3x` is the value x in ballot 3. */
const withVotes = (...votes: string[]) => ({
  protocol: 'paxos',
  acceptors: votes.length,
  disks: numbered(
    'A',
    votes.map(([ballot, value]) => (ballot ? { accepted: { ballot, value } } : {})),
  ),
});

it('gives each majority its value', async () =>
  expect(await explained(withVotes('1x', '2y', ''))).toEqual({
    status: 0,
    impossible: [],
    canOccur: 'yes',
    origin: [
      { ballot: 1, promised: ['A1', 'A2', 'A3'], value: 'x', accepted: ['A1'] },
      { ballot: 2, promised: ['A2', 'A3'], value: 'y', accepted: ['A2'] },
    ],
    held: null,
    quorums: [
      { acceptors: ['A1', 'A2'], value: 'y' },
      { acceptors: ['A1', 'A3'], value: 'x' },
      { acceptors: ['A2', 'A3'], value: 'y' },
    ],
  }));

it('allows another value in a lower ballot, as in question 2 of Ongaro’s quiz', async () => {
  const { status, held, quorums } = await explained(withVotes('5x', '5x', '5x', '4y', ''));
  expect([status, held]).toEqual([0, { ballot: 5, value: 'x', by: ['A1', 'A2', 'A3'] }]);
  expect(quorums.map(({ value }) => value)).toEqual(Array(10).fill('x'));
});

it.each(['paxos', 'multi-paxos'])('allows none in the same or a higher ballot of %s', async (protocol) => {
  for (const [rival, reason] of [
    ['5y', /only one value/],
    ['6y', /A4 has y in ballot 6/],
  ])
    expect(await explained({ ...withVotes('5x', '5x', '5x', rival, ''), protocol })).toMatchObject({
      status: 1,
      impossible: [expect.stringMatching(reason)],
    });
});

it('lists only the columns of a grid', async () => {
  const { quorums } = await explained({ protocol: 'paxos', acceptors: 4, quorums: 'grid' });
  expect(quorums.map(({ acceptors }) => acceptors.join())).toEqual(['A1,A3', 'A2,A4']);
});

it('says when it has no answer', async () => {
  expect((await explained({ protocol: 'paxos', rules: { 'takes-newest-value': 'off' } })).unanswered).toContain(
    'a rule is off',
  );
  expect((await explained({ protocol: 'fast-paxos' })).status).toBe(2);
});

it('refutes a value that no majority could allow', async () =>
  expect(await explained(withVotes('1x', '2x', '3y'))).toMatchObject({
    status: 1,
    canOccur: 'no',
    impossible: [expect.stringContaining('“y” in ballot 3')],
  }));

it('tries ballots that no disk shows', async () => {
  const { status, origin } = await explained(withVotes('1x', '3x', '4y'));
  expect([status, origin[1]]).toEqual([0, { ballot: 2, promised: ['A2', 'A3'], value: 'y', accepted: ['A3'] }]);
});

it.each([
  ['ballot 0', withVotes('0x', '2x', '3y')],
  ['other quorums', { ...withVotes('1x', '2x', '3y'), quorums: { promise: 1, accept: 3 } }],
  ['a rule off', { ...withVotes('1x', '2x', '3y'), rules: { 'keeps-promise': 'off' } }],
])('does not search with %s', async (_, fields) =>
  expect(await explained(fields)).toMatchObject({ status: 0, canOccur: null }),
);
