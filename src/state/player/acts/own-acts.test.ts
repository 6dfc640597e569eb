import { expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { playerOf } from '../player-fixture';
import { headingOf } from './own-acts';

it('the heading of a run is its question, and names the acts of the user', () => {
  const player = playerOf('---\nservers: 3\ntitle: "An election"\nsummary: "Three servers vote."\n---\nrun settled\n');
  player.getState().toEnd();
  const heading = () => headingOf(player.getState(), createTranslator('en'));
  expect(heading()).toMatchObject({ title: 'An election', summary: 'Three servers vote.' });
  player.getState().command('crash S3');
  player.getState().command('run 1s');
  player.getState().command('start S3');
  expect(heading()).toEqual({ title: 'An election', summary: 'S3 dies. S3 restarts.' });
});
