import { describe, expect, it } from 'vitest';
import { createPage } from '../../../state/page/create-page';
import { walkOver } from '../../../state/page/talk/walk';
import { playerOf } from '../../../state/player/player-fixture';
import { isFromNotes, isToNotes } from './notes-channel';
import { perform } from './use-presenter-keys';

describe('the notes window', () => {
  it('tries out the next question on the page', () => {
    const player = playerOf('---\nservers: 3\n---\nrun settled\n');
    player.getState().toEnd();
    const page = createPage(player);
    perform(
      'question',
      walkOver(page, () => true),
      page,
    );
    expect(player.getState().commandLog.at(-1)?.text).toBe('crash S3');
    player.getState().pause();
  });

  it('ignores other messages on its channel', () => {
    expect(isToNotes({ type: 'over' })).toBe(true);
    expect(isFromNotes({ type: 'ask', what: 'next' })).toBe(true);
    expect(isFromNotes({ type: 'press', press: { key: 'PageDown' } })).toBe(true);
    for (const other of [null, 7, 'hello', {}, { type: 'state' }, { type: 'ask' }, { type: 'press' }]) {
      expect(isToNotes(other)).toBe(false);
      expect(isFromNotes(other)).toBe(false);
    }
  });
});
