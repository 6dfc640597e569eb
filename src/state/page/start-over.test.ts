import { expect, it } from 'vitest';
import { currentTrace } from '../../engine/runs/selectors';
import { ownId } from '../../engine/runs/start/own-id';
import { reopen } from '../../engine/sharing/reopen';
import { savedRunOf } from '../../engine/sharing/save-run';
import { canUndo } from '../player/acts/history';
import { entry, playerOf } from '../player/player-fixture';
import { sourceOf } from '../player/source-fixture';
import { waitAtStart } from '../player/start/wait-at-start';
import { createPage } from './create-page';
import { startOver } from './start-over';

it('waits at an edited start again, also if the run comes from a link', () => {
  const player = playerOf('---\nservers: 5\n---\n');
  player.setState({ isWorkbench: false, isLive: true });
  const [page, state] = [createPage(player), player.getState];
  waitAtStart(player, sourceOf(ownId, '---\nservers: 3\n---\n'), []);
  const [{ step }, { steps }] = [state(), currentTrace(state())];
  state().toEnd();
  state().command('crash leader');
  const known = { entries: [entry], scenarios: [] };
  const { run, view } = reopen(savedRunOf(state(), known), known);
  state().show(run, view);
  expect(currentTrace(state()).interventions).toHaveLength(1);
  startOver(page);
  expect(canUndo(state())).toBe(false);
  expect([state().step, state().isPlaying]).toEqual([step, false]);
  expect(currentTrace(state()).steps).toEqual(steps);
});
