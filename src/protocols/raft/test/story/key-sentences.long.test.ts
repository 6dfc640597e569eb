import { expect, it } from 'vitest';
import { afterLastPress } from '../../../../../test/play/last-press';

it.each([
  [
    'kill',
    8,
    'leads',
    ['S5 dies.', 'S2 timed out first, and asks for votes.', 'A majority elected S2. Each server votes once per term.'],
  ],
  ['write', 5, 'committed', ['A client asks S5: set x 1', 'x = 1 is committed at index 2.']],
  ['kill write restore', 6, 'caughtUp', ['S5 restarts.', 'S5 missed two entries. S2 sends them.', 'S5 has caught up.']],
  [
    'kill write restore split',
    13,
    'leads',
    [
      'The network splits: 3 and 2.',
      'S2 is still a leader, but can commit nothing new.',
      'S1 timed out first, and asks for votes.',
      'S1 leads. S2 only thinks that it does.',
    ],
  ],
  [
    'kill kill kill',
    4,
    'tooFew',
    [expect.stringMatching(/dies. Two servers are left/), 'Too few servers are up for a majority: 2 of 5.'],
  ],
])('playing tells the end of "%s" within %i s, and rests on %s', (buttons, most, restsOn, said) => {
  const { seconds, ...told } = afterLastPress('protocol: raft; seed: 1', buttons);
  expect(told).toEqual({ said, restsOn, tooLong: [] });
  expect(seconds).toBeLessThan(most);
});

it('one sentence stands for all pre-votes of a minority', () => {
  const { said } = afterLastPress(
    'protocol: raft; seed: 1; config: {preVote: on, checkQuorum: on}',
    'kill restore split',
  );
  expect(said.slice(-2)).toEqual([
    'A majority elected S5. Each server votes once per term.',
    'S1 reaches no majority, so it starts no new term.',
  ]);
});
