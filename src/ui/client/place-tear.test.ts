import { expect, it } from 'vitest';
import { placeTear } from './place-tear';

it.each([
  ['the only wire', 500, 80, null, { x: 436, y: 100, isUpright: false }],
  ['a wire beyond the live one', 500, 80, 400, { x: 450, y: 100, isUpright: false }],
  ['a wire that the live one passes', 200, 20, 900, { x: 200, y: 60, isUpright: true }],
  ['such a wire without room below its card', 200, 80, 900, null],
  ['a wire on the other side of the client', 200, 80, 10, { x: 136, y: 100, isUpright: false }],
])('marks only what is torn on %s', (_, x, y, liveX, expected) => {
  expect(placeTear({ from: { x: 60, y: 120 }, to: { x, y }, level: 100 }, liveX)).toEqual(expected);
});
