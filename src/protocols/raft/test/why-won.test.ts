import { describe, expect, it } from 'vitest';
import { reasonForWin } from '../../shared/test/reason-for-win';
import { raftEntry } from '../entries';

/** No timeout ends unless the test ends it. */
const reason = (commands, { servers = 5, preVote = 'off' } = {}) =>
  reasonForWin(
    raftEntry,
    `protocol: raft; servers: ${servers}; config: {electionTimeout: 10s..20s, preVote: ${preVote}}`,
    `run 1ms; ${commands}`,
  );
const asks = (...names) => names.map((name) => `timer ${name} electionTimeout in 0ms; run 60ms`).join('; ');
/** S1 leads term 1, and dies after a write that these servers have missed. */
const behind = (names) => `${asks('S1')}; crash ${names}; S1 set x 1; run 60ms; crash S1; start ${names}; run 1ms`;

describe('the reason for a win in Raft', () => {
  it('is the first timeout if the rival has asked later', () =>
    expect(reason(`isolate S2; timer S1 electionTimeout in 0ms; run 1ms; ${asks('S2')}`)).toEqual({
      first: { name: 'S1' },
    }));

  it.each([
    ['S2', 'S3'],
    ['S3', 'S2'],
  ])('names %s, which has asked in the same term before %s', (first, second) =>
    expect(reason(`isolate S2 S3; ${asks(first, second, 'S1')}`)).toEqual({ votes: { rival: first, cause: 'cut' } }),
  );

  it('names the failed term, and no rival of that term', () =>
    expect(reason(`isolate S1 S2; ${asks('S2', 'S1', 'S1')}; heal; ${asks('S1')}`)).toEqual({
      again: { name: 'S1', failed: 2 },
    }));

  it('does not take an earlier pre-vote of the winner for a rival', () =>
    expect(reason(`isolate S1; ${asks('S1')}; heal; ${asks('S1')}`, { preVote: 'on' })).toEqual({
      first: { name: 'S1' },
    }));

  it('counts from the last pre-vote of the winner', () =>
    expect(reason(`isolate S1 S2; ${asks('S1', 'S2')}; heal; ${asks('S1')}`, { preVote: 'on' })).toEqual({
      votes: { rival: 'S2', cause: 'cut' },
    }));

  it.each([
    ['S4', 'S5'],
    ['S5', 'S4'],
  ])('blames not the old log of %s, but that of %s, which has asked last', (first, second) =>
    expect(reason(`${behind('S4 S5')}; ${asks(first, second, 'S2')}`)).toEqual({ log: { rival: second } }),
  );

  it('prefers an old log to a rival that has got too few votes', () =>
    expect(reason(`${behind('S4 S5')}; ${asks('S4')}; isolate S5; ${asks('S5', 'S2')}`)).toEqual({
      log: { rival: 'S4' },
    }));

  it('blames no log if the rival would have lacked a majority anyway', () =>
    expect(reason(`${behind('S4 S5')}; cut S4 S3; cut S4 S5; ${asks('S4', 'S2')}`)).toEqual({
      again: { name: 'S2', failed: 2 },
    }));

  it('blames no log if a majority has voted for the rival despite a refusal', () =>
    expect(reason(`${behind('S3 S4 S5')}; cut S3 -> S4; ${asks('S4', 'S2')}`)).toEqual({
      again: { name: 'S2', failed: 2 },
    }));

  it('ignores the rivals of the previous leader', () =>
    expect(reason(`${behind('S4 S5')}; ${asks('S4', 'S2')}; crash S2; ${asks('S3')}`)).toEqual({
      first: { name: 'S3' },
    }));

  it('is the log if no other server could have won', () =>
    expect(reason(`${behind('S3')}; ${asks('S2')}`, { servers: 3 })).toEqual({ onlyLog: { name: 'S2' } }));

  it('is the handover, even if a rival has asked before', () =>
    expect(reason(`${asks('S1')}; isolate S3; ${asks('S3')}; S1 transfer S2; run 60ms`)).toEqual({
      handover: { name: 'S2', leader: 'S1' },
    }));

  it.each([
    [1, null],
    [2, { first: { name: 'S1' } }],
  ])('needs another voter: %i', (servers, expected) => expect(reason(asks('S1'), { servers })).toEqual(expected));
});
