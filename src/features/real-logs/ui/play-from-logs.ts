import type { ScenarioSource } from '../../../engine/runs/registry';
import type { PageStore } from '../../../state/page/contract';
import { explainFromStart } from '../../../state/page/open-and-play';

/** Plays a scenario, with a way back to the logs. */
export function playFromLogs(page: PageStore, scenario: ScenarioSource): void {
  page.getState().moveOn((first) => {
    explainFromStart(first, scenario);
    return { origin: { scenario: first.getState().scenario, route: { screen: 'logs' } } };
  });
}
