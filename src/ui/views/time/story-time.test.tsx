import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { createPage } from '../../../state/page/create-page';
import { PageProvider } from '../../../state/page/use-page';
import { playerOf } from '../../../state/player/player-fixture';
import { StoryTime } from './story-time';

describe('the time line', () => {
  it('is complete before a script runs, without style attributes, which the security policy blocks', () => {
    const player = playerOf('---\ntitle: {en: "Three servers"}\nservers: 3\n---\nrun settled\n');
    player.getState().toEnd();
    const markup = renderToStaticMarkup(
      <PageProvider page={createPage(player)}>
        <StoryTime />
      </PageProvider>,
    );
    expect(markup).toContain('>S3</text>');
    expect(markup).toContain(' so far</tspan>');
    expect(markup).toMatch(/<g class="time-moves" transform="translate\([1-9]/);
    expect(markup).not.toContain('style=');
  });
});
