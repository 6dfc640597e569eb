import { afterEach, expect, it } from 'vitest';
import { checkDialogs } from './checking';
import { beginLockStep, endLockStep } from './lock-step';
import { installPlayer } from './player';
import { playerOf, stillClock } from './player-fixture';
import { origin } from './show-alone';
import { sourceOf } from './source-fixture';
import { walkOver } from './walk';
import { openerOf } from './way-back';

const text = '---\nservers: 3\n---\nrun settled\n';
afterEach(endLockStep);

it('a talk goes from the end of the other run back to the decision, and to its run', () => {
  const player = playerOf(text);
  const about = player.getState().scenario;
  player.getState().open(sourceOf('other', text));
  origin.setState({ scenario: player.getState().scenario, dialog: checkDialogs.decided, about }, true);
  player.getState().setWorkbench(false);
  player.getState().toEnd();
  walkOver(player, () => true).on();
  expect(player.getState()).toMatchObject({ dialog: checkDialogs.decided, scenario: { id: about.id } });
});

it('a comparison from a link leads back to its rule', () => {
  const player = playerOf(text);
  installPlayer(player);
  beginLockStep(playerOf(text), stillClock(), { moments: [] });
  expect(openerOf(player)).toBe(checkDialogs.rule);
});
