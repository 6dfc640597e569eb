import { expect, it } from 'vitest';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { currentState } from '../../../state/page/current-run';
import { entry, playerOf, stillClock } from '../../../state/player/player-fixture';
import { markupIn } from '../../../ui/page/page-fixture';
import { BesideDialog } from './beside-dialog';

let page: PageStore;

it('offers every other run as a choice, and only one button begins', () => {
  page = createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
  currentState(page).toEnd();
  currentState(page).previousScene();
  currentState(page).command('crash S3');
  const workshop = { registry: { entries: [entry], scenarios: [] }, clock: stillClock() };
  const markup = markupIn(page, <BesideDialog workshop={workshop} offers={[]} lessons={[]} />);
  expect(markup).toMatch(/<input type="radio"[^>]* checked=""[^>]*\/>Original run <small>another branch/);
  expect(markup.match(/<input type="radio"/g)).toHaveLength(3);
  expect(markup.match(/<button [^>]*>[^<]*/g)?.map((button) => button.replace(/.*>/, ''))).toEqual(['✕', 'Compare']);
});
