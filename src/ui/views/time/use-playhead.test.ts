import { expect, it, vi } from 'vitest';
import { instant } from '../../../engine/kernel/ids';
import { beginLockStep } from '../../../state/page/compare/lock-step';
import { pairOf } from '../../../state/page/compare/pair';
import { createPage } from '../../../state/page/create-page';
import { playerOf, stillClock } from '../../../state/player/player-fixture';
import { shownInstant } from './use-playhead';

it('with less motion, the time line of a run that waits does not follow the other run', () => {
  const runOf = () => playerOf('---\nservers: 3\n---\nrun 400ms\n');
  const first = runOf();
  const page = createPage(first);
  beginLockStep(page, runOf(), stillClock());
  pairOf(page)?.stopApart(instant(1000), instant(300_000));
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  const shown = shownInstant(first.getState(), pairOf(page));
  vi.unstubAllGlobals();
  expect(shown).toBe(1000);
});
