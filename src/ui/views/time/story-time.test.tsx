import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { instant } from '../../../engine/kernel/ids';
import { createPage } from '../../../state/page/create-page';
import { PageProvider } from '../../../state/page/use-page';
import { playerOf } from '../../../state/player/player-fixture';
import { markupIn } from '../../page/page-fixture';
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

  it('names the epoch on each lane, and describes each lane up to the playhead', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\ncrash S3\nrun settled\n');
    const markupNow = () => markupIn(createPage(player), <StoryTime />);
    player.getState().toEnd();
    expect(markupNow().match(/<text[^>]*>2<\/text>/g)).toHaveLength(2);
    expect(markupNow()).toMatch(/role="img" aria-label="Lane of S3\.[^"]* leads, epoch 1\. At [\d.]+ ms, dead\./);
    player.getState().stopAt(instant(50_000));
    expect(markupNow()).toMatch(/"Lane of S3\.[^"]* seeks a leader or majority\./);
    expect(markupNow()).not.toMatch(/"Lane of[^"]*(epoch|dead)/);
  });
});
