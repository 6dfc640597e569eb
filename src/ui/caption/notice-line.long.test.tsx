import { expect, it } from 'vitest';
import { runTo } from '../../engine/kernel/run';
import { asBegun } from '../../engine/runs/before-joins';
import { currentTrace } from '../../engine/runs/selectors';
import { createPage } from '../../state/page/create-page';
import { moved, placeOf } from '../../state/player/playback/transport';
import { playerOf } from '../../state/player/player-fixture';
import { manySteps } from '../../state/player/run/advance';
import { markupIn } from '../page/page-fixture';
import { NoticeLine } from './notice-line';

it('the warning about a long run shows only with that run', () => {
  const player = playerOf('---\nservers: 3\n---\nrun settled\n');
  const page = createPage(player);
  const shown = (): string => markupIn(page, <NoticeLine />);
  const state = player.getState();
  player.setState(moved(state, { ...placeOf(state), trace: runTo(currentTrace(state), manySteps) }));
  expect(shown()).toContain('90,000 steps');
  state.show(asBegun(player.getState(), state.scriptEnd), {});
  expect(shown()).not.toContain('90,000 steps');
  state.undo('anywhere');
  expect(shown()).toContain('90,000 steps');
  state.open(state.scenario);
  expect(shown()).not.toContain('90,000 steps');
});
