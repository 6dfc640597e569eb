import type { Tool } from '../../engine/contract/search-hints';
import type { Link, StopName } from '../../engine/lessons/lesson';
import type { ScenarioSource } from '../../engine/runs/registry';
import { openInquiry } from './checking';
import { openWithPartner } from './compare/put-beside';
import type { Workshop } from './compare/second-run';
import type { PageStore } from './contract';
import { setCrashPanelOpen, showAllOutcomes } from './crash-panel';
import { playFromStart } from './open-and-play';
import { playRoute, type Route } from './route';
import { factsOf, routeAt } from './routes';

/**
 * Opens a run, the key points of a question, a background page, a rule in the checker, or a lesson, from any page. If the user is in the
 * course, there is a way back to that place.
 */
export function openLink(page: PageStore, { kind, id, hasCrashPoints }: Link, workshop: Workshop): void {
  if (kind !== 'run') return openPlace(page, kind, id);
  const { scenarios } = workshop.registry;
  const source = scenarios.find((each) => each.id === id);
  const { route, back } = page.getState().where;
  if (source === undefined) return;
  if (hasCrashPoints) openWithCrashPoints(page, source);
  else openWithPartner(page, source, workshop);
  if (factsOf(route).frame === 'course')
    page.getState().go({ origin: { scenario: page.getState().where.scenario, route, back } });
}

/** Only a single run in Play has the panel. */
function openWithCrashPoints(page: PageStore, source: ScenarioSource): void {
  page.getState().setWorkbench(false);
  page.getState().moveOn((first) => {
    playFromStart(first, source);
    return {};
  });
  setCrashPanelOpen(true);
  // They could answer a prediction of the lesson.
  showAllOutcomes(false);
}

/** The same for the links that need no loaded protocol. */
export function openPlace(page: PageStore, kind: Exclude<Link['kind'], 'run'>, id: string): void {
  switch (kind) {
    case 'rule': {
      const [protocol = '', rule = ''] = id.split('/');
      return openInquiry(page, { protocol, own: null, goal: null, rule });
    }
    case 'lesson':
      return followTo(page, { screen: kind, id, stop: 0 });
    case 'question':
    case 'background':
      return followTo(page, { screen: kind, id });
  }
}

/** Opens a place of the course. From another such place, it offers the way back. */
export function followTo(page: PageStore, route: Route): void {
  const { where, navigate } = page.getState();
  navigate(route, factsOf(where.route).frame === 'course' ? { back: where.route } : {});
}

/** Opens the screen of a tool, or else its dialog over the run. */
export function openTool(page: PageStore, { id, address = '' }: Pick<Tool, 'id' | 'address'>): void {
  const route = routeAt(address);
  page.getState().navigate(route ?? playRoute, { dialog: route === null ? { id } : null });
}

/**
 * Goes to a stop of the lesson or lecture with this id, and returns whether it has. The page can still scroll while a dialog covers it,
 * or after the user has left it.
 */
export function moveToStop(page: PageStore, id: string, stop: StopName): boolean {
  const { where, navigate } = page.getState();
  const { route, dialog } = where;
  if (dialog !== null || !('stop' in route) || route.id !== id) return false;
  navigate(typeof stop === 'string' ? { screen: 'lesson', id, stop } : { ...route, stop });
  return true;
}
