import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { finishWithProgress, showProgress } from './progress';
import { openProgressLine } from './progress-line';
import { startTicker } from './progress-ticker';
import './provide-texts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The ticker runs in this thread. `lines` are what the last line of the terminal shows, in turn. */
function terminal({ isTTY = true, language = 'en' } = {}) {
  const lines = [];
  const write = (text) => lines.push(text.replace('\r\x1b[K', '').replace('\x1b[?7l', '').replace('\x1b[?7h', ''));
  let isAlive = true;
  const start = vi.fn((startedAt) => ({
    postMessage: startTicker((text) => isAlive && write(text), startedAt),
    terminate: async () => {
      isAlive = false;
    },
  }));
  return { lines, start, close: openProgressLine({ isTTY, write }, language, start) };
}

const grading = (done) => showProgress('cli.progress.grading', { done, all: 300 });

it('shows the latest text after a second, counts the seconds, and is erased for good', async () => {
  const { lines, close } = terminal();
  grading(0);
  vi.advanceTimersByTime(900);
  grading(1);
  grading(2);
  vi.advanceTimersByTime(1100);
  await close();
  grading(3);
  vi.advanceTimersByTime(5000);
  await close();
  expect(lines).toEqual(['Grading: 2 of 300 students (1 s)', 'Grading: 2 of 300 students (2 s)', '']);
});

it('writes nothing if the wait is short', async () => {
  const { lines, close } = terminal();
  grading(0);
  vi.advanceTimersByTime(900);
  await close();
  expect(lines).toEqual([]);
});

it.each([
  ['standard error is no terminal', false, () => grading(0)],
  ['the command still waits for its input', true, () => {}],
])('starts no thread if %s', async (_, isTTY, command) => {
  const { lines, start, close } = terminal({ isTTY });
  command();
  vi.advanceTimersByTime(5000);
  await close();
  expect([lines, start.mock.calls]).toEqual([[], []]);
});

it('shows the share of work in the language of the command', async () => {
  const { lines, close } = terminal({ language: 'zh-CN' });
  function* work() {
    yield 0.257;
    vi.advanceTimersByTime(1000);
    return 'result';
  }
  expect(finishWithProgress('cli.progress.simulating', work())).toBe('result');
  await close();
  expect(lines).toEqual(['正在推演：25% (1 s)', '']);
});
