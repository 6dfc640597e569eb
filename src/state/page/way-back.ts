import type { ScenarioSource } from '../../engine/runs/registry';
import { currentTrace } from '../../engine/runs/selectors';
import type { Done, Player, PlayerStore } from '../player/contract';
import { hasEnded } from '../player/playback/transport';
import { checkDialogs, checkRoute, routeFor } from './checking';
import { isAsScripted } from './compare/lock-step';
import type { Origin, PageState, PageStore, Whereabouts } from './contract';
import { currentState, runsOf } from './current-run';
import { playRoute, type Route } from './route';
import { factsOf, placeOf } from './routes';

export const isChecker = (route: Route | null): boolean => route?.screen === 'check';

/** The origin of the run that the page shows. Null if no screen has opened it, or a reload has forgotten that. */
export const originOf = ({ scenario, origin }: Whereabouts): Origin | null =>
  origin?.scenario === scenario ? origin : null;

/** The screen that has opened this run, or null. */
export function openerOf(where: Whereabouts): Route | null {
  const [origin, { pair }] = [originOf(where), where];
  // A reload forgets the origin, but not the rule.
  if (origin === null) return pair?.crux ? checkRoute(checkDialogs.rule) : null;
  const { route } = origin;
  // A run that answers a question about the user's own run leads back to that.
  if (route.screen === 'play') return origin.about !== undefined && pair === null ? route : null;
  // The checker, the editor of rules and the course open two runs themselves. Any other pair is the user's own.
  return pair === null || isChecker(route) || route.screen === 'rule' || factsOf(route).frame === 'course'
    ? route
    : null;
}

/** Whether a run that the checker has opened has been told to its end. */
export function isFindingTold(page: PageState): boolean {
  const { pair, origin } = page.where;
  const isTold = (run: PlayerStore): boolean => hasEnded(run.getState()) || hasMadePoint(run.getState(), origin);
  return isChecker(openerOf(page.where)) && (pair?.crux ? pair.isAtLastStop() : runsOf(page).every(isTold));
}

export const hasMadePoint = (state: Player, origin: Origin | null): boolean =>
  isAsScripted(state) && state.step >= (origin?.point ?? Number.POSITIVE_INFINITY);

export function returnToOpener(page: PageStore): void {
  const { first, where, navigate, moveOn } = page.getState();
  const origin = { ...(originOf(where) ?? originInRule(first.getState())), wasTold: isFindingTold(page.getState()) };
  const { route, back = null, about } = origin;
  if (about === undefined) return navigate(route, { back, origin, pair: where.pair && { ...where.pair, side: 0 } });
  moveOn(() => {
    turnTo(first, about);
    return { back, origin };
  }, route);
}

/** A run from a link leads to the question what its rule is for. */
function originInRule(state: Player): Origin {
  const { setup: own } = currentTrace(state);
  const inquiry = { protocol: own.protocol, own, goal: null, rule: own.rulesOff[0] ?? null };
  return { scenario: state.scenario, route: routeFor(inquiry) };
}

/** Undoes or redoes until the player shows this run. If its history no longer has the run, nothing changes. */
function turnTo(player: PlayerStore, scenario: ScenarioSource): void {
  const { undoable, redoable } = player.getState();
  const isWanted = ({ run }: Done): boolean => run.scenario === scenario;
  const turn = undoable.some(isWanted) ? 'undo' : redoable.some(isWanted) ? 'redo' : null;
  if (turn === null || player.getState().scenario === scenario) return;
  while (player.getState().scenario !== scenario) player.getState()[turn]('anywhere');
  // The user has gone to another place, and has undone nothing.
  player.getState().dismissNotice();
}

/** Brings back the run that `returnToOpener` has put aside. */
export function restoreFinding(page: PageStore): void {
  const { where, moveOn } = page.getState();
  const { origin, route, scenario } = where;
  // Otherwise the speaker has left it backwards, at its beginning.
  if (!origin?.wasTold || placeOf(origin.route) !== placeOf(route) || origin.scenario === scenario) return;
  moveOn((first) => {
    if (first.getState().redoable.some(({ run }) => run.scenario === origin.scenario)) turnTo(first, origin.scenario);
    return {};
  }, route);
}

/** Adds to what the page knows about the way back. */
export function amendOrigin(page: PageStore, changes: Partial<Origin>): void {
  const { where, go } = page.getState();
  go({ origin: where.origin && { ...where.origin, ...changes } });
}

/** The way back from this run is “When was it decided?”, which then offers the other outcome. */
export const decisionAsOrigin = ({ scenario }: Whereabouts): Origin => ({
  scenario,
  route: checkRoute(checkDialogs.decided),
  isAtDecision: true,
});

export const offers = ['share', 'export'] as const;
export type Offer = (typeof offers)[number];

/** Offers the files or the link of this run, and then returns to the screen that has opened it. */
export function offerAndReturn(page: PageStore, offer: Offer): void {
  currentState(page).pause();
  page.getState().openDialog(offer);
  const stop = page.subscribe(({ where: { route, dialog } }) => {
    // The dialog of a link leads to the files.
    if (offers.every((each) => each !== dialog?.id)) stop();
    if (dialog === null && route.screen === 'play') returnToOpener(page);
  });
}

/** Leaves a cover for the screen that has opened it. */
export function leaveCover(page: PageStore): void {
  const { where, navigate } = page.getState();
  navigate(where.back ?? playRoute);
}
