import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { playerOf } from '../../player/player-fixture';
import { PlayerContext } from '../../player/use-player';
import { StoryTalk } from './talk/story-talk';
import { Summary } from './talk/summary';
import { PlayButtons } from './time/time-buttons';

it('only at the last step, the page says that the run ends, and “next” is off', () => {
  const run = playerOf('---\nservers: 3\n---\nrun settled\n');
  // Markup always shows the initial state of a store.
  const player = { ...run, getInitialState: run.getState };
  const markup = (): string =>
    renderToStaticMarkup(
      <PlayerContext value={player}>
        <StoryTalk answer={() => null} />
        <PlayButtons />
      </PlayerContext>,
    );
  player.getState().setWorkbench(false);
  player.getState().toEnd();
  expect(markup()).toMatch(/The run ends here<\/p><button.*data-testid="next-question"/);
  expect(markup()).toMatch(/data-testid="nextScene"[^>]* aria-disabled="true"/);
  player.getState().previousScene();
  expect(markup()).not.toMatch(/The run ends here/);
  expect(markup()).toMatch(/data-testid="nextScene"[^>]* aria-disabled="false"/);
});

it('the summary of a scenario is not about what the user does to the run', () => {
  const run = playerOf('---\nsummary: Two are enough.\nservers: 3\n---\nrun settled\n');
  const markup = (): string =>
    renderToStaticMarkup(
      <PlayerContext value={{ ...run, getInitialState: run.getState }}>
        <Summary />
      </PlayerContext>,
    );
  run.getState().toEnd();
  expect(markup()).toContain('Two are enough.');
  run.getState().command('crash leader');
  expect(markup()).toBe('');
});
