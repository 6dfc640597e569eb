import { use, useMemo, useState } from 'react';
import type { Network } from '../../../engine/contract/time-settings';
import type { Cluster } from '../../../engine/runs/before-joins';
import { isSameNetwork, networkOf } from '../../../engine/runs/network';
import { usePageStore } from '../../../state/page/use-page';
import { clusterShown } from '../../../state/player/cluster-shown';
import { usePlayer } from '../../../state/player/use-player';
import { RunLibraryContext } from '../../hooks/run-library';

export interface NetworkDraft {
  readonly cluster: Cluster;
  /** That of the run. */
  readonly running: Network;
  /** It differs while the user moves a slider, and until the new cluster has opened. */
  readonly shown: Network;
  readonly isOpening: boolean;
  /** Null returns to the network of the run. */
  preview(network: Network | null): void;
  /** Starts a new cluster, unless nothing has changed. */
  start(network: Network): void;
}

export function useNetwork(): NetworkDraft {
  const page = usePageStore();
  const { open } = use(RunLibraryContext);
  const cluster = usePlayer(clusterShown);
  const running = useMemo(() => networkOf(cluster), [cluster]);
  const [draft, preview] = useState<Network | null>(null);
  const [opening, setOpening] = useState<Network | null>(null);
  const start = async (network: Network): Promise<void> => {
    preview(null);
    if (isSameNetwork(network, opening ?? running)) return;
    setOpening(network);
    await open(page, { kind: 'cluster', change: { network } });
    setOpening((newest) => (newest === network ? null : newest));
  };
  return {
    cluster,
    running,
    shown: draft ?? opening ?? running,
    isOpening: opening !== null,
    preview,
    start: (network) => void start(network),
  };
}
