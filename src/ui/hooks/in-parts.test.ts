import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { inParts, startInParts } from './in-parts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each step takes longer than a part. */
function* slowly(done) {
  for (const step of [1, 2, 3]) {
    vi.advanceTimersByTime(10);
    done.push(step);
    yield;
  }
  return 'result';
}

it('lets the page respond after each part, and returns the result', async () => {
  const done = [];
  const result = inParts(slowly(done));
  expect(done).toEqual([1]);
  await vi.runAllTimersAsync();
  expect([await result, done]).toEqual(['result', [1, 2, 3]]);
});

it('does no more work after it was stopped', async () => {
  const done = [];
  const stop = startInParts(slowly(done));
  vi.advanceTimersToNextTimer();
  stop();
  await vi.runAllTimersAsync();
  expect(done).toEqual([1]);
});
