import { isSameRun } from '../../engine/runs/same-run';
import type { PageStore, Whereabouts } from '../../state/page/contract';
import { returnToRun } from '../../state/page/return-to-run';
import { playRoute, type Route } from '../../state/page/route';
import { addressOf, factsOf, placeOf, routeAt } from '../../state/page/routes';
import type { Clock } from '../../state/player/playback/playback';
import { browserClock } from '../../ui/hooks/browser-clock';

/** The part of the whereabouts that survives a reload. */
type Kept = Pick<Whereabouts, 'route' | 'back' | 'dialog'>;

/** An entry in the history of the browser. */
interface Entry {
  /** Its position in the history. */
  readonly at: number;
  /** Without it, the address decides. A passing screen has none, and neither has an entry of an earlier version. */
  readonly kept?: Kept;
}

/**
 * Keeps the route in the address. Back and Forward go through screens, dialogs and opened runs. Only before the first of them does Back
 * leave the page.
 */
export function followHistory(page: PageStore, window: Window): void {
  const { history, location, addEventListener } = window;
  const visited = new Map<number, Whereabouts>();
  const reloaded = isEntry(history.state) ? history.state : null;
  if (reloaded?.kept) reopen(page, reloaded.kept);
  let at = reloaded?.at ?? 0;
  let isRestoring = false;
  const store = (where: Whereabouts, how: 'pushState' | 'replaceState'): void => {
    visited.set(at, where);
    try {
      history[how](entryOf(where, at), '', linkTo(where.route, location));
      // A lesson scrolls to its stop by itself.
      history.scrollRestoration = 'stop' in where.route ? 'manual' : 'auto';
    } catch {
      // Safari limits how often. Then a reload has a slightly older question.
    }
  };
  store(page.getState().where, 'replaceState');
  page.subscribe(() => {
    // An earlier listener can have moved on already.
    const [{ where }, before] = [page.getState(), visited.get(at)];
    if (isRestoring || before === undefined || where === before) return;
    // For an address that the user has entered, the browser has made the entry.
    const isEntered = !isEntry(history.state);
    const isNew = !isEntered && isNewEntry(where, before);
    if (isNew || isEntered) at++;
    store(where, isNew ? 'pushState' : 'replaceState');
  });
  addEventListener('popstate', ({ state: entry }: PopStateEvent) => {
    const { where } = page.getState();
    // Entering the same address again makes no new entry, but can clear this one.
    if (!isEntry(entry)) return location.hash === addressOf(where.route) ? store(where, 'replaceState') : undefined;
    const wanted = entry.kept
      ? (visited.get(entry.at) ?? { ...where, ...entry.kept })
      : { ...where, route: routeAt(location.hash) ?? playRoute, back: null, dialog: null };
    const way = Math.sign(entry.at - at);
    // A dialog that was closed left the same place twice.
    const isTwice = isSame(wanted, where) && addressOf(wanted.route) === addressOf(where.route);
    at = entry.at;
    isRestoring = true;
    if (!isTwice) restore(page, wanted, browserClock(window));
    isRestoring = false;
    visited.set(at, page.getState().where);
    if (isTwice && way !== 0) history.go(way);
  });
}

/** Undefined keeps the address: the link to a run stays until the run is saved. */
function linkTo(route: Route, { pathname, search, hash }: Location): string | undefined {
  return route.screen === 'play' && routeAt(hash) === null ? undefined : `${pathname}${search}${addressOf(route)}`;
}

/** What follows a dialog takes its place in the history. But users return to the results of a search. */
function isNewEntry(now: Whereabouts, before: Whereabouts): boolean {
  if (isSame(now, before) || now.isRedirect || factsOf(before.route).isPassing) return false;
  if (before.dialog === null) return true;
  const isOnlyClosed = now.dialog === null && now.route === before.route && isSameRun(now.scenario, before.scenario);
  return before.dialog.search !== undefined && !isOnlyClosed;
}

/** A pair is one place with its first run. */
const isSame = (a: Whereabouts, b: Whereabouts): boolean =>
  isSameRun(a.scenario, b.scenario) && placeOf(a.route) === placeOf(b.route) && a.dialog?.id === b.dialog?.id;

function restore(page: PageStore, wanted: Whereabouts, clock: Clock): void {
  const { where, navigate } = page.getState();
  if (isSameRun(wanted.scenario, where.scenario)) navigate(wanted.route, { back: wanted.back, dialog: wanted.dialog });
  else returnToRun(page, wanted, clock);
}

/** After a reload, the entry has more than the address, such as the bounds of the checker. */
function reopen(page: PageStore, { route, back }: Kept): void {
  const { where, navigate } = page.getState();
  if (route.screen === where.route.screen && addressOf(route) === addressOf(where.route))
    navigate(route, { back, dialog: where.dialog });
}

const entryOf = ({ route, back, dialog }: Whereabouts, at: number): Entry =>
  factsOf(route).isPassing ? { at } : { at, kept: { route, back, dialog } };

const isEntry = (value: unknown): value is Entry => typeof value === 'object' && value !== null && 'at' in value;
