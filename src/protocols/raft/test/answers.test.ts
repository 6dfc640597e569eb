import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { answerTo } from '../../../../test/command-line';
import { explained, numbered, scenarioFile } from '../../../../test/explained';
import { rewind } from '../../../engine/kernel/run';
import { answers } from '../explain/answers';
import { played } from './played';

const withLogs = (...logs: string[]) => ({
  protocol: 'raft',
  servers: logs.length,
  disks: numbered(
    'S',
    logs.map((log) => ({ log: [...log].map(Number) })),
  ),
});
const figure7 = withLogs('1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333');

it('answers figure 7 of the paper', async () => {
  expect(await explained(figure7, 'run 1ms\ncrash S1')).toEqual({
    status: 0,
    impossible: [],
    canWin: ['S2', 'S4', 'S5'],
    keptThrough: 9,
    afterRestart: [{ winner: 'S1', restarts: ['S1'], keptThrough: 9 }],
    canOccur: 'yes',
    origin: [1, 2, 3, 4, 5, 6, 7].map((term) => expect.objectContaining({ term })),
  });
  const { output } = await answerTo(['explain', scenarioFile(figure7, 'run 1ms\ncrash S1')]);
  expect(output).toContain('S2  can win: 4 votes\n  S3  2 votes');
  expect(output).toContain('S2  S2, S3, S6, S7');
});

it('answers for all disks if there are no commands', async () =>
  expect((await explained({ ...figure7, start: 'none' })).canWin).toEqual(['S1', 'S2', 'S4', 'S5']));

it('answers question 2 of Ongaro’s quiz', async () =>
  expect(await explained(withLogs('1122224', '1113', '11222', '1', '112222'), 'run 1ms\ncrash S1')).toEqual({
    status: 0,
    impossible: [],
    canWin: ['S2', 'S5'],
    keptThrough: 2,
    afterRestart: [{ winner: 'S1', restarts: ['S1'], keptThrough: 2 }],
    canOccur: 'yes',
    origin: expect.any(Array),
  }));

it.each([
  ['question 3 of Ongaro’s quiz', ['113335', '11223'], /term 3 at index 5.*Log Matching/],
  ['a term after two different ones', ['113', '123'], /term 3 at index 3.*Log Matching/],
  ['a term with two beginnings', ['112', '12', '1'], /index 3 on S1, but at index 2 on S2/],
  ['terms that fall', ['11322'], /never fall/],
])('calls %s impossible', async (_, logs, reason) => {
  const answer = await explained(withLogs(...logs));
  expect(answer).toEqual({
    status: 1,
    impossible: [expect.stringMatching(reason)],
    canWin: expect.any(Array),
    keptThrough: expect.any(Number),
    afterRestart: [],
    canOccur: 'no',
    origin: [],
  });
});

it('names the cells of a reason', () => {
  const { setup } = played('---\nprotocol: raft\ndisks: {S1: {log: [1, 1, 2]}, S3: {log: [1, 2]}}\n---\n');
  expect(answers.impossible(setup)[0].cells).toEqual([
    { process: 1, slot: 2 },
    { process: 3, slot: 1 },
  ]);
});

it('still runs impossible logs, with a warning', async () => {
  const { status, errors } = await answerTo(['run', scenarioFile(withLogs('112', '12', '1'), 'run 1ms')]);
  expect({ status, errors }).toEqual({ status: 0, errors: [expect.stringContaining('cannot occur. Term 2 begins')] });
});

it('refuses a file with another mistake', async () => {
  expect((await explained({ ...withLogs('21'), seed: 'x' })).status).toBe(2);
  expect((await explained(figure7, 'run 1ms\ncrash S1\ncrash S1')).status).toBe(2);
});

it('shows a win among 25 servers', () => {
  const past = played('---\nprotocol: raft\nservers: 25\n---\nrun settled\n');
  expect(answers.ask(past.head.world).topics[0].findings[24].show(past).head.world.processes[24].state.value).toBe(
    'leader',
  );
});

it('says in figure 8 (c) that S5 can restart, win and erase entry 2', () => {
  const past = rewind(played(readFileSync(new URL('../scenarios/raft-figure-8.txt', import.meta.url), 'utf8')), 92);
  const { findings, summary } = answers.ask(past.head.world).topics[0];
  expect(findings[4].says).toMatchObject({ id: 'raft.answers.afterRestart', values: { who: 'self', from: 2, to: 2 } });
  expect(summary).toEqual({ id: 'raft.answers.keptUnless', values: { count: 2, names: ['S5'] } });
  expect(findings[4].show(past).head.world.processes[4].state.value).toBe('leader');
});
