import { savedRunOf } from '../../engine/sharing/save-run';
import type { SavedRun } from '../../engine/sharing/saved-run';
import { pairOf } from '../../state/page/compare/pair';
import type { PageStore } from '../../state/page/contract';
import type { LeftRun } from '../../state/page/left-runs';
import { loadedRegistry } from '../registry';

/** The current run, or both runs of a pair, to save or to send. */
export function savedPresent(page: PageStore): SavedRun {
  const { runs, crux } = pairOf(page) ?? {};
  return {
    ...savedRunOf(page.getState().first.getState(), loadedRegistry(), runs?.[1].getState()),
    ...(crux && { crux }),
  };
}

/** The same for a run as the user has left it. */
export const savedLeft = ({ first, second, where: { pair } }: LeftRun): SavedRun => ({
  ...savedRunOf(first, loadedRegistry(), second ?? undefined),
  ...(pair?.crux && { crux: pair.crux }),
});
