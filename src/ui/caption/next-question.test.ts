import { expect, it } from 'vitest';
import { readAt } from './next-question';

it('a click is for the question that the user has read, even if another one has just replaced it', () => {
  const shown = { now: 'What if C comes back?', before: 'What if C crashes now?', sinceMs: 1000 };
  expect(readAt(shown, 1300)).toBe('What if C crashes now?');
  expect(readAt(shown, 2000)).toBe('What if C comes back?');
  // No other question can be meant.
  expect(readAt({ ...shown, before: null }, 1300)).toBe('What if C comes back?');
});
