import type { Cluster } from '../../engine/runs/before-joins';
import { presentCluster } from '../../engine/runs/present-cluster';
import { worldAtPlayhead } from '../../engine/runs/selectors';
import type { PlayerState } from './contract';

/** The cluster with the members that the cards show. */
export const clusterShown = (state: PlayerState): Cluster =>
  presentCluster(state.entry, worldAtPlayhead(state.life ?? state));
