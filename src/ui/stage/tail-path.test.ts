import { expect, it } from 'vitest';
import { laidOf, tipOf } from './tail-path';

const way = { length: 400, path: (from, to) => [from, to].map((share) => Math.round(400 * share)) };

it.each([
  ['pill', [0, 40, 200, 280, 400]],
  ['dot', [0, 34, 194, 274, 394]],
])('the tail of a %s follows it without a gap', (look, ends) => {
  const flight = { look, way, progress: (now) => now / 10, course: [0, 1], stopsAt: 1 };
  const tails = [0, 1, 5, 7, 10].map((now) => ({ laid: laidOf(flight, now), tip: tipOf(flight, now) }));
  expect(tails.map(({ tip }) => tip[1])).toEqual(ends);
  for (const { laid, tip } of tails) expect(laid).toEqual([0, tip[0]]);
});
