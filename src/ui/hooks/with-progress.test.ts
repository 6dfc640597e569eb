import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withProgress } from './with-progress';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Runs four steps of this length. `seen` has what the view has shown. */
async function outcomeOf(stepMs, onShare = (_share, _cancel) => {}) {
  const seen = [];
  function* work() {
    for (const share of [0.25, 0.5, 0.75, 1]) {
      vi.advanceTimersByTime(stepMs);
      yield share;
    }
    return 'result';
  }
  const result = withProgress(work(), (cancel) => ({
    show(share) {
      seen.push(share);
      onShare(share, cancel);
    },
    close: () => seen.push('closed'),
  })).catch((error) => error.message);
  await vi.runAllTimersAsync();
  return [await result, seen];
}

it('opens no view for a short wait', async () => {
  expect(await outcomeOf(200)).toEqual(['result', []]);
});

it('shows the rest of a long wait', async () => {
  expect(await outcomeOf(600)).toEqual(['result', [0.75, 1, 'closed']]);
});

it('does no more work once the user cancels', async () => {
  expect(await outcomeOf(600, (_, cancel) => cancel())).toEqual([null, [0.75, 'closed']]);
});

it('closes the view after an error, and passes that on', async () => {
  const fail = () => {
    throw new Error('a bug');
  };
  expect(await outcomeOf(600, fail)).toEqual(['a bug', [0.75, 'closed']]);
});
