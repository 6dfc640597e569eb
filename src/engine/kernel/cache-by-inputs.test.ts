import { expect, it } from 'vitest';
import { cacheByInputs } from './cache-by-inputs';

it('computes again only for another object or other inputs', () => {
  const cached = cacheByInputs();
  const [a, b] = [{}, {}];
  let count = 0;
  const calls = [
    [a, [1, 'x']],
    [a, [1, 'x']],
    [b, [1, 'x']],
    [a, [1, 'x']],
    [a, [1, 'y']],
    [a, [1, 'y', undefined]],
  ];
  expect(calls.map(([key, inputs]) => cached(key, inputs, () => ++count))).toEqual([1, 1, 2, 1, 3, 4]);
});
