import { expect, it } from 'vitest';
import { processId } from '../../engine/kernel/ids';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { currentState } from '../../state/page/current-run';
import { playerOf } from '../../state/player/player-fixture';
import { markupIn } from '../page/page-fixture';
import { closeNotice, NoticeLine } from './notice-line';

let page: PageStore;

it('an error hides a warning until the user closes it', () => {
  page = createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
  const shown = (): string => markupIn(page, <NoticeLine />);
  currentState(page).warn({ id: 'playing.manySteps', values: {} });
  expect(shown()).toContain('90,000 steps');
  currentState(page).act({ type: 'crash', process: processId(1) });
  expect(shown()).toContain('already down');
  closeNotice(currentState(page));
  expect(shown()).toContain('90,000 steps');
  closeNotice(currentState(page));
  expect(shown()).not.toContain('90,000 steps');
});

it('a notice whose text has not loaded yet does not show its id', () => {
  page = createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
  currentState(page).tell({ kind: 'error', id: 'refused.textThatLoadsLater', values: {} });
  expect(markupIn(page, <NoticeLine />)).not.toContain('textThatLoadsLater');
});

it('a link to a scenario that has changed offers to open the scenario', () => {
  page = createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
  currentState(page).toEnd();
  currentState(page).tell({ kind: 'error', id: 'sharing.problem.placeChanged', values: { scenario: 'fixture' } });
  expect(markupIn(page, <NoticeLine />)).toMatch(/“fixture”.*<button [^>]*>Open the scenario/);
});
