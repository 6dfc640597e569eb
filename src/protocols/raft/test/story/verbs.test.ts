import { expect, it } from 'vitest';
import { perform } from '../../../../scenario/play';
import { scriptOf } from '../../../shared/test/script';
import { entries } from '../../entries';

const elected = [
  '---',
  'protocol: raft',
  'servers: 3',
  'spares: 1',
  '---',
  'run 1ms',
  'timer S1 electionTimeout in 0ms',
];
const runOf = () => perform(scriptOf([...elected, 'run settled'].join('\n'), entries)).trace;

it('offers a write to the leader, a timeout to a follower, and membership to a spare server', () => {
  const { world } = runOf().head;
  expect(world.processes.map((server) => entries[0]?.story.verb?.(server, world)?.command)).toEqual([
    undefined,
    'timer S2 electionTimeout in 0ms',
    'timer S3 electionTimeout in 0ms',
    'S1 add S4',
  ]);
});
