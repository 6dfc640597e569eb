import { expect, it } from 'vitest';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { currentState } from '../../state/page/current-run';
import { playerOf } from '../../state/player/player-fixture';
import { StoryTalk } from '../caption/story-talk';
import { measure } from '../layout/measures';
import { MeasuresContext } from '../layout/use-story';
import { markupIn } from '../page/page-fixture';
import { RunHeader } from './run-header';

let page: PageStore;

const headAt = (width: number, height: number): string =>
  markupIn(
    page,
    <MeasuresContext value={measure({ width, height }, false)}>
      <RunHeader />
      <StoryTalk answer={() => null} />
    </MeasuresContext>,
  );

it('names the search, also on a phone', () => {
  page = createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
  for (const markup of [headAt(390, 664), headAt(1440, 900)])
    expect(markup).toMatch(/aria-label="Ask or find"[^>]*data-testid="open-picker"/);
});

it('names the question of the run in every chapter, also on a phone', () => {
  page = createPage(playerOf('---\ntitle: "Why five?"\nservers: 3\n---\nrun settled\ncrash leader\nrun settled\n'));
  currentState(page).toEnd();
  for (const markup of [headAt(390, 664), headAt(1440, 900)]) expect(markup.match(/>Why five\?</g)).toHaveLength(1);
});
