import { expect, it } from 'vitest';
import { sidesOf } from '../../../engine/kernel/world';
import { worldAtPlayhead } from '../../../engine/runs/selectors';
import { playerOf } from '../player-fixture';

it.each([
  [5, [1, 2, 3, 1], [0, 1, 2, 0, 0]],
  // All three are alone, but nobody has cut off the last one.
  [3, [1, 2, 1], [0, 1, 0]],
  [3, [1, 3, 1], [0, 0, 2]],
  [3, [1, 2, 3], [0, 0, 0]],
])('of %i servers, the key on %j leaves the others as they were cut off', (servers, pressed, sides) => {
  const { getState } = playerOf(`---\nservers: ${servers}\n---\nrun settled\n`);
  for (const id of pressed) {
    getState().toEnd();
    getState().select({ type: 'process', id });
    getState().actByKey('cutOff');
  }
  getState().toEnd();
  expect(sidesOf(worldAtPlayhead(getState()))).toEqual(sides);
});
