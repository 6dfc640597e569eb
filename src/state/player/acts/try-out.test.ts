import { expect, it } from 'vitest';
import { createPlayer } from '../create-player';
import { entry, playerOf, stillClock } from '../player-fixture';
import { sourceOf } from '../source-fixture';
import { tryOut } from './try-out';

it('a what-if plays the run that answers it, also in the Workbench', () => {
  for (const isWorkbench of [true, false]) {
    const player = playerOf('---\nservers: 5\n---\nrun settled\n');
    player.getState().setManner({ isWorkbench });
    player.getState().toEnd();
    tryOut(player, { asks: { id: 'story.ask.dies', values: { name: 'S5' } }, commands: ['crash S5'] });
    expect(player.getState().isPlaying).toBe(true);
    player.getState().pause();
  }
});

it('a question can lead to another run, which plays from its beginning', () => {
  const scenarios = ['first', 'second'].map((id) => sourceOf(id, '---\nservers: 3\n---\nrun settled\n'));
  const player = createPlayer({ entries: [entry], scenarios }, stillClock());
  player.getState().toEnd();
  const { playhead } = player.getState();
  tryOut(player, { asks: { id: 'story.ask.dies', values: { name: 'S3' } }, commands: ['open second'] });
  expect(player.getState()).toMatchObject({ scenario: { id: 'second' }, isPlaying: true });
  expect(player.getState().playhead).toBeLessThan(playhead);
  player.getState().undo('anywhere');
  expect(player.getState().scenario.id).toBe('first');
});
