import { expect, it } from 'vitest';
import type { Bar } from './lanes';
import { placeLocks } from './locks';

const bar: Bar = { lane: 1, from: 100, to: 300, fill: 'var(--ink)', isLocked: true, isPaused: false };
const startsWith = (marks: readonly number[], breaks: readonly number[] = [], until = 300): readonly number[] =>
  placeLocks(
    [bar],
    breaks,
    marks.map((x) => ({ lane: 1, x, width: 40 })),
    80,
    20,
    until,
  ).map(({ from }) => from);

it('writes “locked” where neither a mark nor squeezed time covers it', () => {
  expect(startsWith([])).toEqual([100]);
  expect(startsWith([120])).toEqual([140]);
  expect(startsWith([280], [120])).toEqual([132]);
  expect(startsWith([170, 250])).toEqual([]);
});

it('waits until the playhead would not cut the word', () => {
  expect(startsWith([], [], 170)).toEqual([]);
  expect(startsWith([], [], 190)).toEqual([100]);
});

it('ignores the marks of other lanes', () => {
  expect(placeLocks([bar], [], [{ lane: 0, x: 120, width: 40 }], 80, 20, 300)).toEqual([{ lane: 1, from: 100 }]);
});
