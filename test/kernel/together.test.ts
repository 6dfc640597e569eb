import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { together } from '../../src/engine/contract/together';
import { createTranslator } from '../../src/engine/i18n/translator';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';

it('names every server that cannot answer, for each reason once', () => {
  const why = (kind: string, name: string) => ({
    sentence: { id: `zookeeper.story.why.${kind}`, values: { name, leader: 'S5', count: 1 } },
    ...{ holds: null, count: null, step: null },
  });
  const t = createTranslator('en');
  const told = (...findings: ReturnType<typeof why>[]) =>
    together(findings).map(({ sentence: { id, values } }) => t(id, values));
  expect(told(why('cut', 'S1'), why('cut', 'S2'), why('cut', 'S3'))).toEqual([
    'The cut stops S1, S2, S3 from answering.',
  ]);
  expect(told(why('down', 'S1'), why('cut', 'S2'), why('down', 'S3'))).toEqual([
    'S1, S3 died.',
    'The cut stops S2 from answering.',
  ]);
  // Two candidates can lack the same servers.
  expect(told(why('down', 'S1'), why('down', 'S3'), why('down', 'S1'), why('down', 'S3'))).toEqual(['S1, S3 died.']);
  const without = ['S1', 'S2'].map((name) => ({
    ...why('', name),
    sentence: { id: 'story.ask.dies', values: { name } },
  }));
  expect(together(without)).toEqual(without);
});

const isolated = 'isolate S1\nS1 set x 1\nrun 100ms';
const cut = 'The cut stops S2, S3, S4, S5 from answering.';
it.each([
  ['raft', `run 1ms\ntimer S1 electionTimeout in 0ms\nrun until S1 leader\n${isolated}`, cut],
  ['paxos', 'run 1ms\ncrash A2\ncrash A3\nP1 propose x\nrun 1s', 'A2, A3 died.'],
])('joins the reasons of %s', (protocol, commands, sentence) => {
  const text = `---\nprotocol: ${protocol}\n---\n${commands}`;
  const read = readScript({ file: 'test.txt', text }, entries);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const [tally] = read.script.entry.story.tallies(perform(read.script).trace.head.world);
  const missing = tally?.quorums.flatMap((quorum) => quorum.missing) ?? [];
  const t = createTranslator('en');
  expect(together(missing.map(({ why }) => why)).map(({ sentence: { id, values } }) => t(id, values))).toEqual([
    sentence,
  ]);
});
