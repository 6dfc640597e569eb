import { describe, expect, it } from 'vitest';
import { pullOf } from './pull';

describe('pulling a message', () => {
  it('delays it if it goes back along its way', () => {
    expect(pullOf({ x: -100, y: 5 }, 1, false)).toEqual({ type: 'delay', by: 15_000 });
    expect(pullOf({ x: 100, y: 5 }, -1, false)).toEqual({ type: 'delay', by: 15_000 });
    expect(pullOf({ x: -2000, y: 0 }, 1, false)).toEqual({ type: 'delay', by: 60_000_000 });
  });

  it('drops it if it goes up, away from the cards', () => {
    expect(pullOf({ x: -20, y: -60 }, 1, false)).toEqual({ type: 'drop' });
    expect(pullOf({ x: 0, y: -60 }, 1, true)).toEqual({ type: 'drop' });
    expect(pullOf({ x: 0, y: 60 }, 1, false)).toBeNull();
  });

  it('does nothing forward, for a short pull, or if a cut holds the message back', () => {
    expect(pullOf({ x: 100, y: 0 }, 1, false)).toBeNull();
    expect(pullOf({ x: -10, y: 0 }, 1, false)).toBeNull();
    expect(pullOf({ x: -100, y: 0 }, 1, true)).toBeNull();
  });
});
