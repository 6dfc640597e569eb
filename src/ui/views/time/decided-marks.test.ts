import { expect, it } from 'vitest';
import { spansOf } from './decided-marks';

it.each([
  [20, 40],
  [200, 600],
  [500, 520],
  [880, 980],
])('the texts of marks at %d and %d stay on the page, apart, and away from the playhead', (decided, known) => {
  const spans = spansOf([120, 90, 80], [decided, known], { right: 1000 });
  const edges = [0, ...spans.flat(), 1000];
  expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  expect(spans.filter(([start, end]) => start < known + 10 && end > known - 10)).toEqual([]);
});
