import { expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { readCluster } from './read-cluster';
import { readParts } from './script';

const place = { file: 'a.md', line: 3, column: 1 };
const clusters = entries.map(({ protocol }) => ({ protocol: protocol.id }));

it.each(clusters)('reads $protocol as a scenario does, whatever it has read before', (cluster) => {
  for (const seed of ['7', '8', undefined, '0', '4294967296', '', '1e3', 'x', ['9'], '9']) {
    const fields = { ...cluster, ...(seed !== undefined && { seed }) };
    const plain = readParts({ file: 'a.md', parts: { fields, firstLine: 1, lines: [] }, locate: () => place }, entries);
    const read = readCluster(fields, entries, place);
    expect(read.ok ? read.value.setup : read.problem).toEqual(plain.ok ? plain.script.setup : plain.problems[0]);
  }
});

it('reads a command once for all seeds, and for its own cluster', () => {
  const crashIn = (servers, seed) =>
    readCluster({ protocol: 'raft', servers, seed }, entries, place).value.readCommand('crash S5');
  expect(crashIn('5', '1').ok).toBe(true);
  expect(crashIn('5', '2')).toBe(crashIn('5', '1'));
  expect(crashIn('3', '1').ok).toBe(false);
});
