import { expect, it } from 'vitest';
import { playerOf } from '../../state/player/player-fixture';
import { toldRun } from '../../state/player/told-run';
import { partsAround, segmentsOf } from './segments';

it('colours each chapter by who leads in it, and leaves no gap between chapters', () => {
  const player = playerOf(
    '---\nservers: 3\n---\nrun settled\nleader create /a\nrun settled\ncrash leader\nrun settled\nleader create /b\nrun settled\n',
  );
  const segments = segmentsOf(toldRun(player.getState()));
  expect([...new Set(segments.map(({ era }) => era))]).toEqual(['vacant', 1, 2]);
  expect(segments.slice(1).map(({ from }) => from)).toEqual(segments.slice(0, -1).map(({ to }) => to));
});

it('folds the chapters that are far from the playhead', () => {
  const sizes = (count: number, centre: number): number[] =>
    partsAround(count, centre, 3).map(({ first, end }) => end - first);
  expect(sizes(0, 0)).toEqual([]);
  expect(sizes(2, 1)).toEqual([1, 1]);
  expect(sizes(20, 10)).toEqual([9, 1, 1, 1, 8]);
  expect(sizes(20, 19)).toEqual([17, 1, 1, 1]);
});
