import { expect, it } from 'vitest';
import type { PageStore } from '../../../state/page/contract';
import { createPage } from '../../../state/page/create-page';
import { playerOf } from '../../../state/player/player-fixture';
import { markupIn } from '../../page-fixture';
import { MarksKey } from './marks-key';

let page: PageStore;

it('names the dark lines of the time line from the first disk write to the end of its chapter', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\nleader create /a\nrun settled\n');
  page = createPage(player);
  const key = (): string => markupIn(page, <MarksKey />);
  player.getState().toStart();
  expect(key()).toBe('');
  player.getState().toEnd();
  expect(key()).toContain('writing to disk');
  player.getState().command('crash leader');
  player.getState().toEnd();
  expect(key()).toBe('');
});
