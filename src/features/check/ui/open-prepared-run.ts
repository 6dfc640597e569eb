import type { ProtocolEntry } from '../../../engine/contract/entry';
import type { ScenarioSource } from '../../../engine/runs/registry';
import type { Workshop } from '../../../state/page/compare/second-run';
import type { PageStore } from '../../../state/page/contract';
import { explainFromStart } from '../../../state/page/open-and-play';

/** Plays the shipped run in which an empty disk does harm, with a way back to this screen, or to the run `about`. False if there is none. */
export function openPreparedRun(
  page: PageStore,
  { emptyDiskRun }: ProtocolEntry,
  { registry: { scenarios } }: Workshop,
  about?: ScenarioSource,
): boolean {
  const source = scenarios.find(({ id }) => id === emptyDiskRun);
  if (source === undefined) return false;
  const { where, moveOn } = page.getState();
  moveOn((first) => {
    explainFromStart(first, source);
    return { origin: { scenario: first.getState().scenario, route: where.route, ...(about && { about }) } };
  });
  return true;
}
