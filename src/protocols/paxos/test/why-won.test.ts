import { describe, expect, it } from 'vitest';
import { reasonForWin } from '../../shared/test/reason-for-win';
import { multiPaxosEntry } from '../entries';

/** No patience ends unless the test ends it. */
const reason = (commands, more = 'servers: 5') =>
  reasonForWin(multiPaxosEntry, `protocol: multi-paxos; ${more}; config: {patience: 10s}`, `run 1ms; ${commands}`);
const together = (...names) => `${names.map((name) => `timer ${name} silence in 0ms; run 10us`).join('; ')}; run 60ms`;

describe('the reason for a win in Multi-Paxos', () => {
  it('is the first timeout without a rival', () => expect(reason(together('S2'))).toEqual({ first: { name: 'S2' } }));

  it.each([
    ['S1 S2 S3', 'S2', 2],
    ['S2 S1 S3', 'S1', 1],
    ['S3 S1', 'S1', 1],
  ])('names the last rival that has given up, if they ask in the order %s', (order, rival, ballot) =>
    expect(reason(together(...order.split(' ')))).toEqual({ ballot: { name: 'S3', rival, ballot } }),
  );

  it.each([
    ['S1 S3', null],
    ['S3 S1', { first: { name: 'S3' } }],
  ])('names no rival that has not met the higher ballot, in the order %s', (order, expected) =>
    expect(reason(`isolate S1; ${together(...order.split(' '))}`)).toEqual(expected),
  );

  it('names the rival that has given up, and not a later one that is cut off', () =>
    expect(reason(`isolate S1; ${together('S2', 'S1', 'S3')}`)).toEqual({
      ballot: { name: 'S3', rival: 'S2', ballot: 2 },
    }));

  it('names no rival that had given up before the winner asked', () =>
    expect(
      reason(`partition S1 S2 / S3 S4 S5; ${together('S1', 'S2')}; crash S2; heal; ${together('S3')}`),
    ).toBeNull());

  it('does not take an earlier ballot of the winner for a rival', () =>
    expect(reason(`isolate S3; ${together('S3')}; heal; ${together('S3')}`)).toBeNull());

  it('ignores the rivals of the previous leader', () =>
    expect(reason(`${together('S1', 'S2')}; crash S2; ${together('S3')}`)).toEqual({ first: { name: 'S3' } }));

  it('is missing if only one server can lead', () => expect(reason(together('S1'), 'servers: 1')).toBeNull());
});
