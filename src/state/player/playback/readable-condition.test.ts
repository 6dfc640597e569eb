import { expect, it } from 'vitest';
import { readableCondition } from './readable-condition';

it('writes the instant of a condition as people read it', () => {
  expect(readableCondition('time 12292010us')).toBe('time 12.3 s');
  expect(readableCondition('time 17594us')).toBe('time 17.6 ms');
  expect(readableCondition('S1 following')).toBe('S1 following');
});
