import { expect, it } from 'vitest';
import { viewNames } from '../../engine/story/view-facts';
import { tabbedViews } from './tabbed-views';

it('gives tabs to the most important views, and to the open one', () => {
  expect(tabbedViews(viewNames, 5, 'states')).toEqual(['states', 'messages', 'logs', 'znodes', 'inside']);
  expect(tabbedViews(viewNames, 3, null)).toEqual(['states', 'messages', 'znodes']);
  expect(tabbedViews(viewNames, 3, 'time')).toEqual(['states', 'messages', 'time']);
  expect(tabbedViews(viewNames, 0, 'time')).toEqual([]);
  expect(tabbedViews(viewNames, 6, null)).toContain('network');
  expect(tabbedViews(viewNames, viewNames.length, null)).toEqual(viewNames);
});
