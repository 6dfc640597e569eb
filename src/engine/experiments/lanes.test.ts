import { expect, it } from 'vitest';
import { fittedAxis, timedLane } from './lanes';

const laneOf = (times) =>
  timedLane({ row: { id: 'row' }, runs: times.map((ms, seed) => ({ dots: [{ seed, act: 1, ms }] })) }, 30_000);

it.each([
  [[[162, 210, 590]], [100, 600]],
  [
    [[243, 251], [262]],
    [240, 265],
  ],
  [[[250, 250]], [250, 251]],
  [[[]], null],
  [[[200, null]], null],
  [[[null]], null],
  [[[200, 9000]], null],
])('the axis that fits the times %j is %j', (lanes, ends) => {
  const axis = fittedAxis(lanes.map(laneOf));
  expect(axis && [axis.fromMs, axis.toMs]).toEqual(ends);
});
