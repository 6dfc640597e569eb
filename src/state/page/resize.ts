import { type ClusterChange, resizedCluster } from '../../engine/runs/resized-cluster';
import { currentTrace } from '../../engine/runs/selectors';
import type { PageStore } from './contract';
import { playFromStart } from './open-and-play';

/** Plays a healthy cluster like that of the run, with this change. It is a new run, so Back returns to the old one. */
export function resize(page: PageStore, change: ClusterChange): void {
  page.getState().moveOn((first) => {
    const run = first.getState();
    playFromStart(first, resizedCluster({ entry: run.entry, setup: currentTrace(run).setup }, change));
    return {};
  });
}
