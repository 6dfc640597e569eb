import { expect, it } from 'vitest';
import { createTranslator } from '../../src/engine/i18n/translator';
import { headlineScene } from '../../src/state/player/story/played-run';
import { clusterOf } from '../play/cluster';

it.each([
  ['only-leader', 'It adds no empty entry, so the fate of x = 2 is open until the next write.'],
  ['majority', 'The leader counts only entries of its own term 2, and has none until the next write.'],
  ['committed', 'With no empty entry, only a write tells it that x = 2 is committed.'],
])('without the empty entry, the crash point %s ends with what the write waits for', async (point, reason) => {
  const { getState } = clusterOf('protocol: raft; config: {noOp: off}', 'run settled; leader set x 1; run settled');
  await getState().playPoint(point);
  getState().toEnd();
  expect(createTranslator('en')(headlineScene(getState()).claim.because)).toBe(reason);
});
