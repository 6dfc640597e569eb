import { expect, it } from 'vitest';
import { afterLastPress } from '../../../../../test/play/last-press';

it.each([
  [
    'paxos',
    'write',
    5,
    ['Phase 1, Prepare: P1 asks for promises for ballot 1.', 'Phase 2, Accept: P1 proposes x.', 'x is chosen.'],
  ],
  [
    'paxos',
    'write write',
    6,
    [
      'Phase 1, Prepare: P2 asks for promises for ballot 2.',
      'A promise reports x, so P2 must propose x, not y.',
      'P2 knows that x is chosen.',
    ],
  ],
  ['multi-paxos', 'write', 5, ['A client asks S1: propose v1', 'v1 is chosen in slot 1.']],
  ['fast-paxos', 'write', 5, ['P2 sends x straight to the acceptors.', 'x is chosen.']],
  [
    'paxos-commit',
    'write',
    11,
    [
      'P1 has begun a transfer.',
      'C has asked for votes. They go to the acceptors.',
      'C knows that all said Yes: commit.',
      'All three have committed.',
    ],
  ],
  [
    'paxos-commit',
    'crash write',
    15,
    [
      'P1 has begun a transfer.',
      'P1 has waited long enough, and asks A1 to finish.',
      'A1 takes over with ballot 2.',
      'A1 found no vote of P2 or P3, and proposes No.',
      'A1 knows the outcome: abort.',
      'All three have aborted.',
    ],
  ],
])('playing %s tells the end of "%s" within %i s', (protocol, buttons, most, said) => {
  const told = afterLastPress(`protocol: ${protocol}; seed: 1`, buttons);
  expect(told).toMatchObject({ said, tooLong: [] });
  expect(told.seconds).toBeLessThan(most);
});
