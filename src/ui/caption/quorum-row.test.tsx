import { expect, it } from 'vitest';
import { createPage } from '../../state/page/create-page';
import { playerOf } from '../../state/player/player-fixture';
import { markupIn } from '../page/page-fixture';
import { QuorumRow } from './quorum-row';

it('has one message: the note of the tally, or else that the run ends', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\n');
  player.getState().toEnd();
  const note = { id: 'story.startOver', values: {} };
  const messages = (reason: string) =>
    markupIn(
      createPage(player),
      <QuorumRow tally={{ of: note, quorums: [], note }} next={null} reason={reason} isOver />,
    )
      .match(/class="story-note">(.*?)<\/div>/)[1]
      .replace(/<.*?>/g, '');
  expect(messages('')).toBe('Start over');
  expect(messages('Start over')).toBe('The run ends here');
});
