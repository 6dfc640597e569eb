import { expect, it } from 'vitest';
import { durationText } from './duration-text';

it('writes durations of the same size in the same unit', () => {
  expect([0, 29_400, 98_600, 101_000, 304_000, 994_000].map(durationText)).toEqual([
    '0 ms',
    '29 ms',
    '99 ms',
    '100 ms',
    '300 ms',
    '990 ms',
  ]);
  expect([996_000, 1_234_000, 9_960_000, 12_400_000].map(durationText)).toEqual(['1 s', '1.2 s', '10 s', '12 s']);
});
