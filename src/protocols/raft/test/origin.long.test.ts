import { expect, it } from 'vitest';
import { answerTo } from '../../../../test/command-line';
import { explained, numbered, scenarioFile } from '../../../../test/explained';
import { checkedVerdict } from './origin-fixture';
import { logsOf } from './paper-raft';

function withLogs(text: string): object {
  const logs = logsOf(text);
  return {
    protocol: 'raft',
    servers: logs.length,
    disks: numbered(
      'S',
      logs.map((log) => ({ log })),
    ),
  };
}

it.each([
  ['empty logs', '- / - / -'],
  ['a copy that only a later leader can make', '1 1 / 1 1 / 1 2'],
  ['copies that take two later leaders', '1 / 1 / 2 / 2 / 3'],
  ['a leader in a term that no log shows', '1 / 2 2 / 3 / 2 5 / -'],
  ['an entry that is erased again', '1 / 1 / 2 / 4 4 / 4 5 / 4 5'],
  ['terms far apart', '9 / 9 10 / 9 1000000'],
  ['25 long logs', Array.from({ length: 25 }, (_, i) => `${'1 '.repeat(100)}${'12 '.repeat(i)}`).join('/')],
])('finds a run with %s', (_, text) => expect(checkedVerdict(logsOf(text))).toBe('yes'));

it.each([
  ['1 1 / 1 2 / 1 3', /Nobody could win term 3.*2 of 3/],
  ['9 / 10 / 100', /Nobody could win term 100.*was empty/],
  ['1 / 2 2 / 3 / 2 4 / -', /Nobody could win term 4/],
  ['1 5 10 / 1 5 11 11 / 1 5 12 / 1 5 11 13 / -', /Nobody could win term 13/],
  ['1 / 1 / 2 / 3 3 / 3 4', /No order of leaders/],
])('says why %s cannot occur', async (text, reason) =>
  expect(await explained(withLogs(text))).toMatchObject({
    status: 1,
    canOccur: 'no',
    impossible: [expect.stringMatching(reason)],
  }),
);

it('lists the terms of a Yes, and says what it has judged', async () => {
  const { output } = await answerTo(['explain', scenarioFile(withLogs('1 1 / 1 1 / 1 2'))]);
  expect(output).toContain('Term 2: S3 wins with S2, S3. New logs: S3 [1 2]\n  Term 3: S1 wins with S1, S2.');
  expect(output).toContain('without a no-op');
});

it('says "not decided" beyond its budget, and warns of nothing', async () => {
  const fields = withLogs('1 / 1 / 2 / 2 / 40 40 / 40 41');
  expect(await explained(fields)).toMatchObject({ status: 0, impossible: [], canOccur: 'not decided' });
  expect((await answerTo(['explain', scenarioFile(fields)])).output).toContain('not decided');
  // Older terms would get a warning of their own.
  const disks = Object.fromEntries(Object.entries(fields.disks).map(([name, disk]) => [name, { ...disk, term: 41 }]));
  expect((await answerTo(['run', scenarioFile({ ...fields, disks }, 'run 1ms')])).errors).toEqual([]);
});

it.each([
  ['a rule off', { rules: { 'newer-log-wins': 'off' } }, ''],
  ['a learner', { learners: 1 }, ''],
  ['a wiped disk', {}, 'run 1ms\ncrash S1\nwipe S1'],
  ['a snapshot', { config: { snapshotAfter: 1 } }, 'run settled'],
  ['a change of members', { spares: 1 }, 'run settled\nleader add S4'],
])('does not search with %s', async (_, fields, commands) =>
  expect(await explained({ ...withLogs('1 1 / 1 2 / 1 3'), ...fields }, commands)).toMatchObject({
    status: 0,
    canOccur: null,
  }),
);
