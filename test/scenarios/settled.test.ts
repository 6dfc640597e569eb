import { expect, it } from 'vitest';
import { entries } from '../../src/cli/entries';
import { perform } from '../../src/engine/scenario/play';
import { readScript } from '../../src/engine/scenario/read-script';

const preCommit = 'run until C sends PreCommit\nrun until C sends PreCommit';

const cases: readonly (readonly [protocol: string, text: string])[] = [
  [
    'three-phase-commit',
    `config: {variant: book}\n---\nrun settled\nC transfer 10 from P1\n${preCommit}\nslow disk P1 50x\npause C`,
  ],
  ['paxos', 'proposers: 1\nacceptors: 3\n---\nrun settled\nP1 propose x\nrun until P1 sends Accept\npause P1'],
  ['multi-paxos', 'servers: 3\n---\nrun settled\nleader propose x\nrun 1ms\npause S1 S2 S3'],
  ['raft', 'servers: 3\n---\nrun settled\nleader set x "1"\nrun 1ms\npause S1 S2 S3'],
  ['zookeeper', 'servers: 3\n---\nrun settled\nleader create /a "x"\nrun 1ms\npause S1 S2 S3'],
];
/** A protocol that somebody has removed needs no test. */
const present = cases.filter(([name]) => entries.some(({ protocol }) => protocol.id === name));

it.each(present)('a run of %s settles although messages wait for a paused process', (protocol, text) => {
  const read = readScript({ file: 'test.txt', text: `---\nprotocol: ${protocol}\n${text}\nrun settled\n` }, entries);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { refused, unreached } = perform(read.script);
  expect([refused, unreached]).toEqual([null, null]);
});
