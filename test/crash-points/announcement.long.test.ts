import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { pressButton } from '../../src/state/player/acts/buttons';
import type { PlayerState } from '../../src/state/player/contract';
import { headlineScene } from '../../src/state/player/story/played-run';
import { idleCluster } from './clusters';

const headline = (state: PlayerState): string => createTranslator('en')(headlineScene(state).claim.says);

it.each([
  ['paxos', '', 'First a proposal begins. P1 will die during it.'],
  ['paxos', 'P1 propose x; run settled', 'Back to an earlier proposal, to kill P1 during it.'],
  ['paxosCommit', '', 'First a transfer begins. C will die during it.'],
  ['twoPhase', 'C transfer 10; run settled', 'First a transfer begins. C will die during it.'],
  ['book', '', 'First a transfer begins. C will die during it.'],
  ['saga', '', 'First an order begins. O will die during it.'],
  ['tcc', '', 'First an order begins. O will die during it.'],
  ['outbox', '', 'First an order begins. O will die during it.'],
] as const)('Kill in %s after "%s" says at once: %s', (kind, commands, expected) => {
  const get = idleCluster(kind, { commands }).getState;
  expect(pressButton(get(), 'kill')).toBe(true);
  expect(headline(get())).toBe(expected);
});

it('a point from When begins with its request', async () => {
  const get = idleCluster('twoPhase').getState;
  await get().playPoint('all-voted');
  expect(headline(get())).not.toContain('will die');
});
