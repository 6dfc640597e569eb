import { expect, it } from 'vitest';
import { clockText } from '../../player/playback/clock-text';
import { presenting } from './presenting';
import { keepClock } from './talk-clock';

it('the clock of a talk continues if the presentation stops for a moment, or if its page reloads', () => {
  const kept = new Map<string, string>();
  const storage = { getItem: (key: string) => kept.get(key) ?? null, setItem: kept.set.bind(kept) };
  const shownAfter = (now: number): number => {
    presenting.begin(now);
    const end = keepClock(() => storage);
    presenting.leave();
    end();
    return presenting.get().since;
  };
  expect([1e12, 1e12 + 60_000, 2e12].map(shownAfter)).toEqual([1e12, 1e12, 2e12]);
  presenting.begin(2e12 + 1);
  const end = keepClock(() => storage);
  presenting.restartClock(2e12 + 5);
  end();
  expect(shownAfter(2e12 + 9)).toBe(2e12 + 5);
});

it('shows the time of a talk like a clock', () => {
  expect([0, 59_999, 61_000, 3_725_000, -5].map(clockText)).toEqual(['0:00', '0:59', '1:01', '1:02:05', '0:00']);
});
