import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { allModels } from '../../src/cli/check';
import { answerTo } from '../command-line';

const folder = mkdtempSync(join(tmpdir(), 'ensemble-reach-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fileWith(text) {
  const file = join(folder, 'scenario.txt');
  writeFileSync(file, text);
  return file;
}

const scenarioOf = (fields, commands = '') => `---\n${fields.replaceAll('; ', '\n')}\n---\n${commands}\n`;
const check = (scenario, goals, ...options) =>
  answerTo([
    'check',
    fileWith(scenario),
    ...goals.split(', ').flatMap((goal) => ['--reach', goal]),
    '--format',
    'json',
    ...options,
  ]);

/** The run must replay, and expect the goals in their order. */
async function expectReached(start, goals, ...options) {
  const { status, output, errors } = await check(start, goals, ...options);
  expect([status, errors]).toEqual([1, []]);
  const { finding, what, scenario } = JSON.parse(output);
  expect([finding, what]).toEqual(['found', 'reach']);
  expect(scenario.match(/^expect (?!invariant).*/gm)).toEqual(goals.split(', ').map((goal) => `expect ${goal}`));
  expect(await answerTo(['run', fileWith(scenario)])).toMatchObject({ status: 0 });
  return scenario;
}

async function expectNever(start, goals, ...options) {
  const { status, output } = await check(start, goals, ...options);
  expect([status, JSON.parse(output).finding]).toEqual([0, 'never']);
}

const raft = 'protocol: raft; servers: 3';
const paxos = 'protocol: paxos; proposers: 2; acceptors: 3';
const twoPhase = 'protocol: two-phase-commit; participants: 3';

it('every model takes typed goals', async () => {
  expect((await allModels()).filter(({ reach }) => reach === undefined).map(({ protocol }) => protocol.id)).toEqual([]);
});

it.each([
  [raft, 'S1 follower'],
  [raft, 'S2 leader, leader S1'],
  [raft, 'S2 leader, S2 follower'],
  [raft, 'S3 term 4'],
  [raft, 'S2 log 1 1 2'],
  ['servers: 3', 'epoch 2'],
  ['servers: 3', 'S1 log 1.1..1.2'],
  ['servers: 5', 'leader S3'],
  [paxos, 'A2 accepted tea, chosen milk'],
  [paxos, 'P2 done, P2 ballot 2'],
  ['protocol: fast-paxos', 'chosen y'],
  ['protocol: multi-paxos; servers: 3', 'S3 leading, S1 promised 3, slot 2 y'],
  ['protocol: paxos-commit', 'outcome commit, P2 committed'],
  ['protocol: paxos-commit', 'outcome abort'],
  [twoPhase, 'P2 prepared, P2 aborted'],
  ['protocol: three-phase-commit; participants: 2', 'outcome both'],
])('with %s, a run reaches %s', (fields, goals) => expectReached(scenarioOf(fields), goals));

it('a goal can be true only while a disk writes', () =>
  expectReached(scenarioOf('protocol: raft; servers: 1'), 'S1 candidate'));

it('goals come true only in their order', () =>
  expectNever(scenarioOf(twoPhase), 'P2 committed, P2 prepared', '--crashes', '0'));

it.each([
  [raft, 'S1 candidate, S1 leader, S2 leader', ['--rounds', '1']],
  [twoPhase, 'P2 committed, P2 prepared', ['--crashes', '0']],
])('with %s, a named process does not swap places with another', async (fields, goals, options) => {
  const { output } = await check(scenarioOf(fields), goals, ...options);
  const { finding, states, standsFor } = JSON.parse(output);
  expect([finding, standsFor]).toEqual(['never', states]);
});

it('a large cluster keeps the orders that a goal needs', () =>
  expectReached(
    scenarioOf('protocol: two-phase-commit; participants: 6'),
    'P6 committed, P2 prepared',
    '--crashes',
    '0',
  ));

it.each([
  ['crash S2 S3', 'all'],
  ['start S1', 'none'],
  ['run 1ms\ncrash S2 S3', 'all'],
])('after %j, S1 is alone', (command, start) =>
  expectNever(scenarioOf(`${raft}; start: ${start}`, command), 'S1 leader'),
);

it('a stopped server returns if a goal names it', () => expectReached(scenarioOf(raft, 'crash S1'), 'S1 leader'));

it.each(['S1 value x 1', 'invariants hold', 'S1 down', 'S9 leader', 'S1 term many', ''])(
  '“%s” is refused with the list',
  async (goal) => {
    const { status, errors } = await check(scenarioOf(raft), goal);
    expect(status).toBe(2);
    expect(errors).toContain('  SERVER log TERM... | empty');
    expect(errors).not.toContain('  committed INDEX');
  },
);

it('--reach does not let the cluster settle', async () => {
  expect(await check(scenarioOf(raft), 'S1 leader', '--settled')).toMatchObject({ status: 2 });
});

describe('question 2 of Ongaro’s Raft quiz', () => {
  const logs = ['1,1,2,2,2,2,4', '1,1,1,3', '1,1,2,2,2', '1', '1,1,2,2,2,2'];
  const disks = logs.map((log, i) => `S${i + 1}: {term: 4, log: [${log}]}`);
  const start = scenarioOf(`protocol: raft; servers: 5; disks: {${disks.join(', ')}}`, 'crash S1');

  it.each(['S2', 'S5'])('%s can replace S1', (name) => expectReached(start, `${name} leader`));
  it.each(['S3', 'S4'])('%s cannot', (name) => expectNever(start, `${name} leader`));
  it('entry 3 can go, although a majority has it', () => expectReached(start, 'S2 leader, S5 log 1 1 1 3 5'));
});

it('question 2 of Ongaro’s Paxos quiz: after three of five have accepted x, another can accept y', () =>
  expectReached(
    scenarioOf('protocol: paxos; proposers: 2; acceptors: 5; learners: 0'),
    'A1 accepted 2 x, A2 accepted 2 x, A3 accepted 2 x, A4 accepted nothing, A4 accepted 1 y',
  ));

it('ZooKeeper elects without a server that has not started', async () => {
  const found = await expectReached(scenarioOf('servers: 3; start: none', 'start S1 S2\nrun settled'), 'leader S2');
  expect(found.match(/^(crash|start) .*/gm)).toEqual(['crash S3']);
});

const inWords = (scenario: string, ...goals: string[]) =>
  answerTo(['check', fileWith(scenario), ...goals.flatMap((goal) => ['--reach', goal])]);

it('a No about a log names the size of a message, and one entry reaches figure 8 (c)', async () => {
  const fields = `${raft}; disks: {S1: {term: 3, log: [1, 2]}, S2: {term: 3, log: [1]}, S3: {term: 3, log: [1, 3]}}`;
  expect((await inWords(scenarioOf(fields), 'S2 log 1 2')).output).toMatch(/up to 64 entries.*\n.*batch: 1/);
  expect((await inWords(scenarioOf(fields), 'S2 leader')).output).not.toContain('64 entries');
  await expectReached(scenarioOf(`${fields}; config: {batch: 1}`), 'S2 log 1 2');
});

it.each([
  [paxos, 'P2 propose x\nP1 propose y', 'chosen x', 'A3 accepted y', true],
  [raft, '', 'S1 leader', 'S1 term 1', true],
  [raft, '', 'S1 follower', 'S2 follower', true],
  [raft, '', 'S1 leader', 'leader S1', false],
  [raft, '', 'S1 candidate', 'S1 leader', false],
])('with %s %j, the answer to %s says whether %s held already', async (fields, commands, first, second, held) => {
  const { errors } = await inWords(scenarioOf(fields, commands), first, second);
  expect(errors[0].includes(`“${second}” held already`)).toBe(held);
  expect(errors[0].includes('come true in order')).toBe(!held);
});

it('a No about a log of ZooKeeper says that a follower catches up in one write', async () => {
  const start = scenarioOf('servers: 2; disks: {S1: {log: ["1.1"]}, S2: {log: ["1.1", "1.2", "1.3"]}}');
  expect((await inWords(start, 'S1 log 1.1..1.2')).output).toContain('in one write');
});
