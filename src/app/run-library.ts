import type { Workshop } from '../state/page/compare/second-run';
import type { PageStore } from '../state/page/contract';
import { currentState } from '../state/page/current-run';
import { openTab, playAlone } from '../state/page/open-tab';
import { resize } from '../state/page/resize';
import type { RunChoice, RunLibrary } from '../ui/header/run-library';
import { browserClock } from '../ui/hooks/browser-clock';
import { missingNotice } from '../ui/hooks/failed-downloads';
import { forgettingFailure } from '../ui/late/late';
import { lateListing } from './late-listing';
import { loadVisit } from './load-visit';
import { protocolTabs } from './protocol-tabs';
import { loadProtocols } from './registry';

let lastChoice: RunChoice | null = null;

export const runLibrary: RunLibrary = {
  tabs: protocolTabs,
  list: async (language) => (await forgettingFailure(lateListing(language))).runs,
  open: async (page, choice) => {
    const before = page.getState().where;
    lastChoice = choice;
    // Until the visit has loaded, nothing saves the run that the user leaves, and Back does not know it.
    const [open] = await Promise.all([load(page, choice), loadVisit()]).catch(() => [null]);
    const { route, dialog, scenario } = page.getState().where;
    if (lastChoice !== choice || route.screen !== 'play' || dialog !== null || scenario !== before.scenario) return;
    if (open) open();
    else currentState(page).tell(missingNotice);
  },
};

/** Downloads what a choice needs, and returns the function that opens it. */
async function load(page: PageStore, choice: RunChoice): Promise<() => void> {
  if (choice.kind === 'size') return () => resize(page, choice.count);
  if (choice.kind === 'tab') {
    // The user can only have left a run of its other protocols if those have loaded.
    const registry = await loadProtocols(page, choice.tab.protocols.slice(0, 1));
    return () => openTab(page, choice.tab, { registry, clock: browserClock(window) });
  }
  const { kind, id } = choice;
  const [{ loadRun }, { openLink }] = await Promise.all([import('./load-run'), import('../state/page/open-link')]);
  const workshop: Workshop = await loadRun(page, id);
  return () => (kind === 'variant' ? playAlone(page, id, workshop) : openLink(page, { kind: 'run', id }, workshop));
}
