import { expect, it } from 'vitest';
import { entries } from '../../cli/entries';
import { last, toArray } from '../kernel/vector';
import { finish } from '../runs/work';
import { raftTimeouts } from './raft-timeouts';

const row = raftTimeouts.rows({ added: [] }, entries).value.find(({ id }) => id === '12-24');

it.each([
  ['with the new leader', 1, 1],
  ['with the second leader, if the first one falls at once', 167, 2],
])('an outage ends %s', (_, seed, leaders) => {
  const { dots, recording } = finish(row.trial(seed));
  const crash = last(recording.trace.interventions);
  const elected = toArray(recording.trace.milestones).filter(
    ({ milestone, step }) => milestone === 'leaderElected' && step > crash.step,
  );
  expect(elected).toHaveLength(leaders);
  expect(dots[0].ms).toBeCloseTo((elected.at(-1).at - crash.at) / 1000, 1);
});
