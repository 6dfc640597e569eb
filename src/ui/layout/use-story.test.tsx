import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { createPage } from '../../state/page/create-page';
import { PageProvider } from '../../state/page/use-page';
import { playerOf } from '../../state/player/player-fixture';
import { StoryTalk } from '../caption/story-talk';
import { PlayButtons } from '../views/time/time-buttons';

it('only at the last step, the page says that the run ends, and “next” is off', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\n');
  const markup = (): string =>
    renderToStaticMarkup(
      <PageProvider page={createPage(player)}>
        <StoryTalk answer={() => null} />
        <PlayButtons />
      </PageProvider>,
    );
  player.getState().setManner({ isWorkbench: false });
  player.getState().toEnd();
  expect(markup()).toMatch(/data-testid="next-question".*The run ends here/);
  expect(markup()).toMatch(/data-testid="nextScene"[^>]* aria-disabled="true"/);
  player.getState().previousScene();
  expect(markup()).not.toMatch(/The run ends here/);
  expect(markup()).toMatch(/data-testid="nextScene"[^>]* aria-disabled="false"/);
});

it('the summary replaces the reason at the end, unless the user has changed the run', () => {
  const run = playerOf('---\nsummary: Two are enough.\nservers: 3\n---\nrun settled\n');
  const markup = (): string =>
    renderToStaticMarkup(
      <PageProvider page={createPage(run)}>
        <StoryTalk answer={() => null} />
      </PageProvider>,
    );
  run.getState().setManner({ isWorkbench: false });
  run.getState().toEnd();
  expect(markup()).toMatch(/Two are enough\..*data-testid="next-question".*class="story-row"/);
  expect(markup()).not.toContain('data-testid="reason"');
  expect(markup()).not.toContain('The run ends here');
  run.getState().command('crash leader');
  run.getState().toEnd();
  expect(markup()).not.toContain('Two are enough.');
});
