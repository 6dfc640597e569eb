import { expect, it, vi } from 'vitest';
import { forgettingFailure, lateData } from './late';

const failingOnce = () => lateData(vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue('data'));

it('keeps a failure for the view that shows it', async () => {
  const load = failingOnce();
  const first = load('a');
  await expect(first).rejects.toThrow('could not be fetched');
  expect(load('a')).toBe(first);
});

it('loads again after a failure that no view shows, and keeps the success', async () => {
  const load = failingOnce();
  await expect(forgettingFailure(load('a'))).rejects.toThrow('could not be fetched');
  const second = load('a');
  expect(await forgettingFailure(second)).toBe('data');
  expect(load('a')).toBe(second);
});
