import { expect, it } from 'vitest';
import { vectorOf } from '../../engine/kernel/vector';
import { logEntries } from './log-entries';

it('reads only the entries that were not settled in both rows, or that differ', () => {
  const setup = {};
  const read = (letters, settled, key = 'S1') => {
    const asked = [];
    const entryAt = (i) => {
      asked.push(letters[i]);
      return { command: letters[i] };
    };
    const entries = logEntries({ setup, key, log: vectorOf(letters), settled, length: letters.length }, entryAt);
    expect(entries.map(({ command }) => command).join('')).toBe(letters);
    return asked.join('');
  };
  expect(read('abc', 2)).toBe('abc');
  expect(read('abcd', 4)).toBe('cd');
  expect(read('abcd', 3)).toBe('d');
  expect(read('axcd', 4)).toBe('xcd');
  expect(read('axcd', 4, 'S2')).toBe('axcd');
});
