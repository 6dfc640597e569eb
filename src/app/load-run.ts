import homes from 'virtual:scenario-homes';
import type { Registry } from '../engine/runs/registry';
import type { Naming } from '../protocols/packages-for';
import type { Workshop } from '../state/page/compare/second-run';
import type { PageStore } from '../state/page/contract';
import { browserClock } from '../ui/hooks/browser-clock';
import { protocolsOf } from './protocols-of';
import { loadProtocols } from './registry';

/** Loads the protocols of these shipped scenarios and setups. */
export const loadOpenings = (page: PageStore, openings: readonly (string | Naming)[]): Promise<Registry> =>
  loadProtocols(page, protocolsOf(openings, homes));

/** Loads a shipped scenario, and the one that opens beside it. */
export async function loadRun(page: PageStore, id: string): Promise<Workshop> {
  const { scenarios } = await loadOpenings(page, [id]);
  const { beside, compares } = scenarios.find((each) => each.id === id)?.parts.fields ?? {};
  const partners = [beside, compares].filter((each) => typeof each === 'string');
  return { registry: await loadOpenings(page, partners), clock: browserClock(window) };
}
