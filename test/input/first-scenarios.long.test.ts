import { join } from 'node:path';
import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { folderWith } from '../../src/cli/folder-fixture';
import { createTranslator } from '../../src/engine/i18n/translator';
import { readScript } from '../../src/engine/scenario/read-script';
import { packages } from '../../src/protocols/packages';
import { readScenarioFile } from '../../src/state/player/start/scenario-file';
import { answerTo } from '../command-line';

const run = (text: string) => answerTo(['run', join(folderWith({ 'a.txt': text }), 'a.txt'), '--format', 'story']);
const raft = '---\nprotocol: raft\nservers: 3\n---\nrun settled\n';

it.each([
  ['kill leader\nrun settled', 'run settled'],
  ['protocol: raft\nservers: 3\n\nrun settled', 'two lines of ---'],
  ['协议：raft', 'two lines of ---'],
  ['servers 3', 'two lines of ---'],
  ...['leader set x=1', 'leader set x = 1', 'leader set(x,1)', 'leader set x', 'set x=1'].map((line) => [
    raft + line,
    'set x 1',
  ]),
  ['---\nprotocol: paxos\n---\nproposer propose', 'propose x'],
])('the command and the page answer %j with “%s”', async (text, advice) => {
  const { status, errors } = await run(text);
  expect([status, errors[0]]).toEqual([2, expect.stringContaining(advice)]);
  expect(createTranslator('en')(readScenarioFile({ file: 'a.txt', text }, entries).notice.expected)).toContain(advice);
});

it.each([
  ...packages.flatMap(({ tabs = [] }) => tabs.map(({ name, protocols }) => [name, protocols[0]])),
  ['两阶段提交', 'two-phase-commit'],
  ['MultiPaxos', 'multi-paxos'],
  ['zk\nclients: 1', 'zookeeper-service'],
])('the protocol %j is %s', (name, id) => {
  expect(readScript({ file: '', text: `---\nprotocol: ${name}\n---` }, entries).script?.entry.protocol.id).toBe(id);
});

it.each([
  ['crash leader', 1],
  ['leader set x 1\nnote "Done"', 1],
  ['crash leader\nrun 1ms', 0],
  ['crash S1\nexpect S1 down', 0],
])('a scenario that ends with %j gets %d hints', async (end, count) => {
  expect(await run(raft + end)).toMatchObject({
    status: 0,
    errors: Array(count).fill(expect.stringMatching(/:6: .*run settled/)),
  });
});
