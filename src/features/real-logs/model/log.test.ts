import { describe, expect, it } from 'vitest';
import { reignAt } from './log';

describe('the reign at a time', () => {
  it('is the last one that has begun', () => {
    const reigns = [10, 20, 20, 30].map((from, epoch) => ({ from, epoch }));
    const epochs = [-Infinity, 9, 10, 19, 20, 29, 30, Infinity].map((time) => reignAt(reigns, time)?.epoch);
    expect(epochs).toEqual([undefined, undefined, 0, 0, 2, 2, 3, 3]);
  });
});
