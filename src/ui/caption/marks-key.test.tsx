import { expect, it } from 'vitest';
import type { ViewName } from '../../engine/story/view-names';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { playerOf } from '../../state/player/player-fixture';
import { layoutOf } from '../layout/layout-of';
import { stageParts } from '../layout/parts';
import { LayoutContext } from '../layout/use-layout';
import { markupIn } from '../page-fixture';
import { MarksKey } from './marks-key';

let page: PageStore;

it('names the dark lines of the time line from the first disk write to the end of its chapter', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\nleader create /a\nrun settled\n');
  page = createPage(player);
  const key = (view: ViewName = 'time'): string =>
    markupIn(
      page,
      <LayoutContext
        value={layoutOf({ box: { width: 800 }, kind: 'compact', parts: { ...stageParts, view: { name: view } } })}
      >
        <MarksKey />
      </LayoutContext>,
    );
  player.getState().toStart();
  expect(key()).toBe('');
  player.getState().toEnd();
  expect(key()).toContain('writing to disk');
  expect(key('states')).toBe('');
  player.getState().command('crash leader');
  player.getState().toEnd();
  expect(key()).toBe('');
});
