import { expect, it } from 'vitest';
import { answerTo, progressOf } from '../../test/command-line';

const argumentsOf = (line) => ['experiment', ...line.split(' ')];

it('--row can be repeated, more often than a chart can add rows', async () => {
  const rows = ['raft-0', 'raft-4', '2pc-1', '3pc-0', '3pc-1'];
  const line = `distance --runs 1 --format json --row ${[...rows, 'raft-0'].join(' --row ')}`;
  expect(JSON.parse((await answerTo(argumentsOf(line))).output).rows.map(({ id }) => id)).toEqual(rows);
});

it('--seed takes the last row, and says so', async () => {
  expect(await answerTo(argumentsOf('outage --row raft-pause --row raft-kill --seed 1'))).toEqual({
    status: 0,
    output: expect.stringContaining('crash leader'),
    errors: [expect.stringContaining('only the last row counts: raft-kill')],
  });
});

it('counts the runs as its progress', async () => {
  expect(await progressOf(() => answerTo(argumentsOf('outage --row raft-kill --runs 2')))).toEqual([
    'Preparing the runs …',
    'Running on your machine: 1 of 2',
    'Running on your machine: 2 of 2',
  ]);
});
