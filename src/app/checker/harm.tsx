import { type JSX, use } from 'react';
import { startJob } from '../../features/check/client';
import type { Checker } from '../../features/check/ui/checker-ports';
import { HarmDialog } from '../../features/check/ui/harm-dialog';
import type { PageStore } from '../../state/page/contract';
import { browserClock } from '../../ui/hooks/browser-clock';
import { lateData } from '../../ui/late/late';
import { loadModels } from '../protocol-parts';
import { loadedRegistry, loadProtocols } from '../registry';

export function harmOver(page: PageStore): () => JSX.Element {
  const lateChecker = lateData(async (): Promise<Checker> => {
    const { entry } = page.getState().first.getState();
    // A search needs only its own protocol, but a prepared run can be in any package.
    const registry = entry.emptyDiskRun === undefined ? loadedRegistry() : await loadProtocols(page);
    const models = await loadModels({ entries: [entry] });
    return { registry, models, start: startJob, clock: browserClock(window) };
  });
  return () => <HarmDialog checker={use(lateChecker(page.getState().first.getState().entry.protocol.id))} />;
}
