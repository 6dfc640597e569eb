import type { Cluster } from '../../engine/runs/before-joins';
import { carriedNetwork, isDefaultNetwork, networkOf } from '../../engine/runs/network';
import { type ClusterChange, clusterOf, resizedCluster } from '../../engine/runs/resized-cluster';
import { clusterShown } from '../player/cluster-shown';
import type { Workshop } from './compare/second-run';
import type { PageStore } from './contract';
import { playFromStart } from './open-and-play';
import { playAlone } from './open-tab';
import { triedClusters } from './tried-clusters';

/** Plays a healthy cluster like that of the run, with this change. It is a new run, so Back returns to the old one. */
export const resize = (page: PageStore, change: ClusterChange): void => playChanged(page, firstOf(page), change);

/** Plays the shipped run of a variant, or a cluster like it if the user has set a network. */
export function chooseVariant(page: PageStore, id: string, workshop: Workshop): void {
  const { scenarios, entries } = workshop.registry;
  const [old, oldId] = [firstOf(page), page.getState().first.getState().scenario.id];
  const source = scenarios.find((each) => each.id === id);
  const isShipped = scenarios.some((each) => each.id === oldId);
  if (source === undefined || isShipped || isDefaultNetwork(old.entry, networkOf(old)))
    return playAlone(page, id, workshop);
  const variant = clusterOf(source, entries);
  playChanged(page, variant, { network: carriedNetwork(old, variant.entry) });
}

const firstOf = (page: PageStore): Cluster => clusterShown(page.getState().first.getState());

function playChanged(page: PageStore, cluster: Cluster, change: ClusterChange): void {
  page.getState().moveOn((first) => {
    playFromStart(first, resizedCluster(cluster, change));
    triedClusters.add(first.getState().scenario);
    return {};
  });
}
