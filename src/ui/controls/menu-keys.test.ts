import { expect, it } from 'vitest';
import { goalOf } from './menu-keys';

const texts = ['Pause', 'Cut', 'Power', 'Clock'];

it.each([
  ['ArrowDown', 0, 1],
  ['ArrowDown', 3, 0],
  ['ArrowUp', 0, 3],
  ['Home', 2, 0],
  ['End', 2, 3],
  ['c', 0, 1],
  ['C', 1, 3],
  ['p', 2, 0],
  ['x', 2, null],
  ['Tab', 2, null],
])('%s moves from button %i to %s', (key, present, goal) => {
  expect(goalOf(key, present, texts)).toBe(goal);
});
