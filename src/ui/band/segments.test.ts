import { expect, it } from 'vitest';
import { createTranslator } from '../../engine/i18n/translator';
import { furthestStep } from '../../state/player/playback/furthest';
import { playerOf } from '../../state/player/player-fixture';
import { sceneAt, toldRun } from '../../state/player/story/told-run';
import { nameOf, partsAround, segmentsOf } from './segments';

it('colours each chapter by who leads in it, and leaves no gap between chapters', () => {
  const player = playerOf(
    '---\nservers: 3\n---\nrun settled\nleader create /a\nrun settled\ncrash leader\nrun settled\nleader create /b\nrun settled\n',
  );
  const run = toldRun(player.getState());
  const segments = segmentsOf(run, run.telling.scenes.length - 1);
  expect([...new Set(segments.map(({ era }) => era))]).toEqual(['vacant', 1, 2]);
  expect(segments.slice(1).map(({ from }) => from)).toEqual(segments.slice(0, -1).map(({ to }) => to));
});

it('names and colours only what the user has seen, also after going back, an act and Undo', () => {
  const { getState: state } = playerOf(
    '---\nservers: 3\n---\nrun settled\ncrash leader\nrun settled\nnote "[S2 wins] It leads."\n',
  );
  const segments = () => segmentsOf(toldRun(state()), sceneAt(toldRun(state()), furthestStep(state())));
  const names = () =>
    segments()
      .map((segment) => nameOf(segment, createTranslator('en')))
      .join();
  expect(names()).not.toMatch(/S\d/);
  expect(segments().filter(({ era }) => era !== null)).toHaveLength(1);
  state().toEnd();
  state().toStart();
  expect(names()).toContain('S2 wins');
  state().nextScene();
  state().command('crash S3');
  expect(segments().at(-1)?.era).toBeNull();
  expect(names()).not.toContain('S2');
  state().undo();
  expect(names()).toContain('S2 wins');
});

it('folds the chapters that are far from the playhead', () => {
  const sizes = (count: number, centre: number): number[] =>
    partsAround(count, centre, 3).map(({ first, end }) => end - first);
  expect(partsAround(5, 2, 3).map(({ isFolded }) => isFolded)).toEqual([true, false, false, false, true]);
  expect(sizes(0, 0)).toEqual([]);
  expect(sizes(2, 1)).toEqual([1, 1]);
  expect(sizes(20, 10)).toEqual([9, 1, 1, 1, 8]);
  expect(sizes(20, 19)).toEqual([17, 1, 1, 1]);
});
