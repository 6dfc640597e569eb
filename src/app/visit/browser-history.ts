import type { Inquiry } from '../../findings/inquiry';
import { joinRuns } from '../../page/compare/lock-step';
import type { CoursePlace, Dialog, DialogId, PageStore, Whereabouts } from '../../page/contract';
import { fragmentOf, placeInFragment } from '../../page/course-address';
import { homework, isSection, sectionOf } from '../../page/section';
import { isChecker, originOf, turnTo } from '../../page/way-back';
import type { Clock } from '../../player/playback';
import type { AddOn } from '../add-ons';
import { browserClock } from '../browser-clock';

/** An entry in the history of the browser. It has the part of the whereabouts that survives a reload. */
interface Entry {
  /** Its position in the history. */
  readonly at: number;
  readonly dialog: DialogId | null;
  readonly isInside: boolean;
  readonly isTeaching?: boolean;
  readonly inquiry: Inquiry | undefined;
  readonly course?: CoursePlace | undefined;
}

/** Whether a dialog is one of the tabs of the checker. */
type IsCheck = (id: DialogId | undefined) => boolean;

/**
 * Back and Forward go through dialogs, opened runs and the places of the course. Only before the first run does Back leave the page.
 * In the course, the address is the link to the present place.
 */
export function followHistory(page: PageStore, window: Window, addOns: readonly AddOn[] = []): void {
  const { history, addEventListener } = window;
  const isCheck: IsCheck = (id) => isChecker(id) || addOns.some(({ dialog }) => dialog.id === id);
  const visited = new Map<number, Whereabouts>();
  const kept = isEntry(history.state) ? history.state : null;
  if (kept !== null) reopen(page, kept, isCheck);
  let at = kept?.at ?? 0;
  let isRestoring = false;
  const store = (where: Whereabouts, how: 'pushState' | 'replaceState'): void => {
    visited.set(at, where);
    try {
      const place = sectionOf(where)?.course;
      history[how](entryOf(where, at), '', addressOf(place, window.location));
      // A lesson scrolls to its stop by itself.
      history.scrollRestoration = place && 'stop' in place ? 'manual' : 'auto';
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
    const isNew = !isEntered && isNewEntry(where, before, isCheck);
    if (isNew || isEntered) at++;
    store(where, isNew ? 'pushState' : 'replaceState');
  });
  addEventListener('popstate', ({ state: entry }: PopStateEvent) => {
    if (!isEntry(entry)) return;
    const { where } = page.getState();
    const wanted = visited.get(entry.at) ?? { ...where, dialog: dialogOf(entry), covered: null };
    const way = Math.sign(entry.at - at);
    at = entry.at;
    isRestoring = true;
    if (!isSame(wanted, where)) restore(page, wanted, browserClock(window));
    isRestoring = false;
    visited.set(at, page.getState().where);
    // A dialog that was closed left the same place twice.
    if (isSame(wanted, where) && way !== 0) history.go(way);
  });
}

/** Undefined keeps the address. */
function addressOf(place: CoursePlace | undefined, location: Location): string | undefined {
  if (place !== undefined) return fragmentOf(place);
  return placeInFragment(location.hash) === null ? undefined : `${location.pathname}${location.search}`;
}

/** What replaces a dialog also takes its place in the history, unless users return to that dialog. */
function isNewEntry(now: Whereabouts, before: Whereabouts, isCheck: IsCheck): boolean {
  if (isSame(now, before)) return false;
  return (
    before.dialog === null ||
    (now.scenario !== before.scenario && originOf(now)?.dialog === before.dialog) ||
    (isSection(before.dialog) && !isToList(now, before)) ||
    (isCheck(before.dialog.id) && isSection(now.dialog) && now.dialog !== before.covered) ||
    (isCheck(now.dialog?.id) && isCheck(before.dialog.id))
  );
}

/** A pair is one place with its first run. */
const isSame = (a: Whereabouts, b: Whereabouts): boolean => a.scenario === b.scenario && keyOf(a) === keyOf(b);

/** A lesson is one place with all its stops, and the key points are one with all their filters. */
function keyOf(where: Whereabouts): string {
  const { id, course, isTeaching = false } = where.dialog ?? {};
  const subject = course && ('id' in course ? course.id : 'lesson' in course && course.lesson);
  return [id, isInside(where), isTeaching, course?.view, subject].join();
}

const isToList = (now: Whereabouts, before: Whereabouts): boolean =>
  now.dialog?.id === 'study' && isInside(before) && !isInside(now) && !now.dialog.isTeaching;

const isInside = ({ dialog }: Whereabouts): boolean => dialog?.isInside === true;

function restore(page: PageStore, wanted: Whereabouts, clock: Clock): void {
  const { where, go, moveOn } = page.getState();
  const { scenario, pair, origin, covered } = wanted;
  const isList = wanted.dialog?.id === 'study' && !isInside(wanted);
  const list: Dialog = wanted.dialog?.isTeaching ? homework : { id: 'study', wish: { type: 'list' } };
  const dialog = isList ? list : wanted.dialog;
  if (scenario === where.scenario) return go({ dialog, covered });
  moveOn((first) => {
    turnTo(first, scenario);
    const isBack = pair !== null && first.getState().scenario === scenario;
    return { dialog, covered, origin, pair: isBack ? joinRuns(page, pair.runs[1], clock, pair.crux) : null };
  });
}

/** After a reload, the study mode and the checker open again. */
function reopen(page: PageStore, entry: Entry, isCheck: IsCheck): void {
  const { where, go } = page.getState();
  const dialog = dialogOf(entry);
  // The address can have a wish for the study mode.
  if (dialog?.id === 'study' || isCheck(dialog?.id))
    go({ dialog: dialog && { ...(where.dialog?.id === dialog.id && where.dialog), ...dialog } });
}

const entryOf = (where: Whereabouts, at: number): Entry => ({
  at,
  dialog: where.dialog?.id ?? null,
  isInside: isInside(where),
  isTeaching: where.dialog?.isTeaching === true,
  inquiry: where.dialog?.inquiry,
  course: where.dialog?.course,
});

const dialogOf = ({ dialog: id, isInside, isTeaching = false, inquiry, course }: Entry): Dialog | null =>
  id && { id, isInside, isTeaching, ...(inquiry && { inquiry }), ...(course && { course }) };

const isEntry = (value: unknown): value is Entry => typeof value === 'object' && value !== null && 'at' in value;
