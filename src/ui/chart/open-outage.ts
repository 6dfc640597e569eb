import { defaultSpec } from '../../engine/experiments/chart-spec';
import { setupOf } from '../../engine/experiments/own-setup';
import { loadExperimentTexts } from '../../engine/i18n/load-experiment-texts';
import type { Cluster } from '../../engine/runs/before-joins';
import type { PageStore } from '../../state/page/contract';
import { currentState } from '../../state/page/current-run';
import { chartRoute } from './chart-route';

/** Opens the experiment `outage` with this cluster, or says why it cannot. */
export async function openOutage(page: PageStore, cluster: Cluster): Promise<void> {
  const setup = setupOf(cluster);
  if (setup.ok) return page.getState().navigate(chartRoute({ ...defaultSpec('outage'), setup: setup.value }));
  await loadExperimentTexts(page.getState().language);
  currentState(page).tell({ kind: 'error', ...setup.problem });
}
