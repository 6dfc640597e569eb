import type { LanguageTag } from '../engine/i18n/languages';
import { packages } from '../protocols/packages';
import { cleanStart } from '../state/page/clean-start';
import type { Workshop } from '../state/page/compare/second-run';
import type { PageStore } from '../state/page/contract';
import { currentState } from '../state/page/current-run';
import { openTab, playAlone } from '../state/page/open-tab';
import { factsOf, placeOf } from '../state/page/routes';
import { browserClock } from '../ui/hooks/browser-clock';
import { missingNotice } from '../ui/hooks/failed-downloads';
import type { RunChoice, RunLibrary } from '../ui/hooks/run-library';
import { lateData } from '../ui/late/late';
import { loadBuilt } from './built/load-built';
import { loadVisit } from './load-visit';
import { protocolTabs } from './protocol-tabs';
import { loadedRegistry, loadProtocols } from './registry';

let lastChoice: RunChoice | null = null;
let opening = Promise.resolve();

export const runLibrary: RunLibrary = {
  tabs: protocolTabs,
  list: lateData((language) => loadBuilt(`tabs-${language as LanguageTag}`)),
  open: (page, choice) => {
    opening = loadAndOpen(page, choice);
    return opening;
  },
  whenOpened: () => opening,
};

async function loadAndOpen(page: PageStore, choice: RunChoice): Promise<void> {
  const before = page.getState().where;
  lastChoice = choice;
  // Until the visit has loaded, nothing saves the run that the user leaves, and Back does not know it.
  const [open] = await Promise.all([load(page, choice), loadVisit()]).catch(() => [null]);
  const { route, dialog, scenario } = page.getState().where;
  const hasLeft = placeOf(route) !== placeOf(before.route) && !factsOf(before.route).isPassing;
  if (lastChoice !== choice || hasLeft || dialog !== null || scenario !== before.scenario) return;
  if (open) open();
  else currentState(page).tell(missingNotice);
}

/** Downloads what a choice needs, and returns the function that opens it. */
async function load(page: PageStore, choice: RunChoice): Promise<() => void> {
  if (choice.kind === 'first')
    return () =>
      cleanStart(page, packages[0].firstScenario, { registry: loadedRegistry(), clock: browserClock(window) });
  if (choice.kind === 'cluster') {
    const { resize } = await import('../state/page/resize');
    return () => resize(page, choice.change);
  }
  if (choice.kind === 'tab') {
    // The user can only have left a run of its other protocols if those have loaded.
    const registry = await loadProtocols(page, choice.tab.protocols.slice(0, 1));
    return () => openTab(page, choice.tab, { registry, clock: browserClock(window) });
  }
  const { kind, id } = choice;
  const [{ loadRun }, { openLink }] = await Promise.all([import('./load-run'), import('../state/page/open-link')]);
  const workshop: Workshop = await loadRun(page, id);
  if (kind === 'variant') {
    const { chooseVariant } = await import('../state/page/resize');
    return () => chooseVariant(page, id, workshop);
  }
  return () => (kind === 'healthy' ? playAlone(page, id, workshop) : openLink(page, { kind: 'run', id }, workshop));
}
