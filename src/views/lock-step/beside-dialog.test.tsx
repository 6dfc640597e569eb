import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { installPlayer, player } from '../../player/player';
import { entry, playerOf, stillClock } from '../../player/player-fixture';
import { BesideDialog } from './beside-dialog';

it('offers every other run as a choice, and only one button begins', () => {
  installPlayer(playerOf('---\nservers: 3\n---\nrun settled\n'));
  player.getState().toEnd();
  player.getState().previousScene();
  player.getState().command('crash S3');
  const workshop = { registry: { entries: [entry], scenarios: [] }, clock: stillClock() };
  const markup = renderToStaticMarkup(<BesideDialog workshop={workshop} offers={[]} groups={[]} />);
  expect(markup).toMatch(/<input type="radio"[^>]* checked=""[^>]*\/>Original run <small>another branch/);
  expect(markup.match(/<input type="radio"/g)).toHaveLength(3);
  expect(markup.match(/<button [^>]*>[^<]*/g)?.map((button) => button.replace(/.*>/, ''))).toEqual(['✕', 'Compare']);
});
