import { expect, it } from 'vitest';
import { stepIndex } from '../../engine/kernel/ids';
import { playerOf, stillClock } from '../player/player-fixture';
import { sourceOf } from '../player/source-fixture';
import { checkDialogs, checkRoute } from './checking';
import { beginLockStep } from './compare/lock-step';
import { createPage } from './create-page';
import { currentState } from './current-run';
import { followTo } from './open-link';
import { routeAt, sectionAt } from './routes';
import { walkOver } from './talk/walk';
import { decisionAsOrigin, offerAndReturn, openerOf, restoreFinding } from './way-back';

const text = '---\nservers: 3\n---\nrun settled\n';
const viewOf = (page) => page.getState().where.route.id;

/** A page whose run the checker has opened. */
function fromChecker() {
  const page = createPage(playerOf(text));
  const { where, go } = page.getState();
  go({ origin: { scenario: where.scenario, route: checkRoute(checkDialogs.cluster) } });
  return page;
}

it('a talk goes from the point of the other run to the decision, and can come back', () => {
  const player = playerOf(text);
  const page = createPage(player);
  const about = player.getState().scenario;
  player.getState().open(sourceOf('other', text));
  page.getState().go({ origin: { ...decisionAsOrigin(page.getState().where), about, point: 5 } });
  page.getState().setWorkbench(false);
  player.getState().seekStep(stepIndex(5));
  walkOver(page, () => true).on();
  expect([viewOf(page), player.getState().scenario]).toEqual([checkDialogs.decided, about]);
  restoreFinding(page);
  expect(player.getState()).toMatchObject({ scenario: { id: 'other' }, step: 5 });
});

it('a comparison from a link leads back to its rule', () => {
  const page = createPage(playerOf(text));
  beginLockStep(page, playerOf(text), stillClock(), { moments: [] });
  expect(openerOf(page.getState().where)).toEqual(checkRoute(checkDialogs.rule));
});

it('a talk goes back from the beginning of a run to the answer that has opened it', () => {
  const page = fromChecker();
  currentState(page).toStart();
  walkOver(page, () => true).back();
  expect(viewOf(page)).toBe(checkDialogs.cluster);
});

it('the files that a link leads to still lead back to the checker', () => {
  const page = fromChecker();
  offerAndReturn(page, 'share');
  for (const dialog of ['export', null] as const) page.getState().openDialog(dialog);
  expect(viewOf(page)).toBe(checkDialogs.cluster);
});

it.each([
  ['#practise=all #question=who-leads', '#practise=all', 'practise'],
  ['#practise=frequent #revise=frequent #revise=missed', '#practise=frequent', 'practise'],
  ['#practise=all #question=who-leads #lesson=locks', '#practise=all', 'course'],
  ['#round=practice #lesson=locks #lesson=sessions', '#round=practice', 'course'],
  ['#round=practice #course #lesson=locks', '', 'course'],
  ['#course #question=who-leads', '', 'course'],
])('after %s, the way back is "%s" and the header marks %s', (addresses, wanted, section) => {
  const page = createPage(playerOf(text));
  for (const address of addresses.split(' ')) page.getState().navigate(routeAt(address));
  const { route, back } = page.getState().where;
  expect([back, sectionAt(route, back)]).toEqual([routeAt(wanted), section]);
});

it('a lesson still leads back to the round after detours to its key points', () => {
  const page = createPage(playerOf(text));
  for (const address of ['#round=practice', '#lesson=locks']) page.getState().navigate(routeAt(address));
  for (const address of ['#revise=all&lesson=locks', '#question=who-leads']) followTo(page, routeAt(address));
  page.getState().navigate(routeAt('#lesson=locks'));
  expect(page.getState().where.back).toEqual(routeAt('#round=practice'));
});

it('a related card leads back to the round that has linked to it', () => {
  const page = createPage(playerOf(text));
  page.getState().navigate(routeAt('#round=practice'));
  followTo(page, routeAt('#question=who-leads'));
  expect(page.getState().where.back).toEqual(routeAt('#round=practice'));
});
