import { isViewName, type ViewName } from '../engine/story/view-facts';
import { chooseView, chosenView } from '../state/page/chosen-view';
import { turnToOther } from '../state/page/compare/pair';
import type { PageStore } from '../state/page/contract';
import { currentRun, currentState, isRunInFront } from '../state/page/current-run';
import { isViewFull, setViewFull } from '../state/page/full-view';
import { factsOf, hasRun } from '../state/page/routes';
import { wasOnAir } from '../state/page/talk/on-air';
import { presenting } from '../state/page/talk/presenting';
import { returnToSlide } from '../state/page/talk/return-to-slide';
import type { Player } from '../state/player/contract';
import { offeredViews } from '../ui/band/views';
import { ask, askedNow, openQuestion, stopAsking } from '../ui/caption/asking';
import { bindKeys } from '../ui/keys/key-scopes';
import { textFields } from '../ui/keys/text-fields';
import { actionOf } from '../ui/keys-sheet/action-of';
import { type KeyAction, speedStep } from '../ui/keys-sheet/keys';
import { presenterActionOf } from '../ui/keys-sheet/presenter-keys';
import { closeInnermost } from './escape';

/**
 * Binds the keys of the page, which work wherever the focus is. The browser handles keys that are not
 * `isOffered`.
 */
export function attachKeyboard(
  document: Document,
  page: PageStore,
  isOffered: (action: KeyAction) => boolean = () => true,
): void {
  bindKeys('page', (event) => {
    const focused = event.target instanceof Element ? event.target : null;
    if (readDetour(event, focused, page) || keepForTalk(event, focused, page)) return true;
    const action = actionOf(event, focused);
    if (action === null || !isOffered(action)) return false;
    // A dialog that is still loading does not have the focus yet. What the user types is meant for it.
    const { where } = page.getState();
    if (!isRunInFront(where) && action !== 'escape' && !(action === 'find' && where.dialog === null)) return false;
    if (isViewName(action)) showView(currentState(page), action);
    else perform[action](currentState(page), page, document);
    return true;
  });
}

/** On a detour to a page of text, a clicker scrolls. Beyond either end, it returns to the slide. */
function readDetour(event: KeyboardEvent, focused: Element | null, page: PageStore): boolean {
  const { route, dialog } = page.getState().where;
  if (presenting.get().detour === null || dialog !== null || hasRun(route) || 'stop' in route) return false;
  const action = presenterActionOf(event, focused) ?? actionOf(event, focused);
  const isForward = action === 'next' || action === 'stepForward';
  if (!isForward && action !== 'previous' && action !== 'stepBack') return false;
  const { scrollY, innerHeight } = window;
  window.scrollBy(0, (isForward ? 0.8 : -0.8) * innerHeight);
  return window.scrollY !== scrollY || returnToSlide(page);
}

/** A talk takes the presses of a clicker first. So they get here only while it loads. */
function keepForTalk(event: KeyboardEvent, focused: Element | null, page: PageStore): boolean {
  const { route, dialog } = page.getState().where;
  const { frame } = factsOf(route);
  const isTalk = presenting.get().isOn || ('stop' in route && wasOnAir(route));
  if (!isTalk || dialog !== null || frame === 'cover' || event.repeat) return false;
  const action = presenterActionOf(event, focused) ?? (frame === 'course' ? actionOf(event, focused) : null);
  if (action === 'next' || action === 'stepForward') presenting.keepPress('next');
  else if (action === 'previous' || action === 'stepBack') presenting.keepPress('previous');
  else return false;
  return true;
}

type Perform = (state: Player, page: PageStore, document: Document) => void;

const perform: Readonly<Record<Exclude<KeyAction, ViewName>, Perform>> = {
  togglePlay: (state) => state.togglePlay(),
  stepBack: (state) => (state.isWorkbench ? state.stepBack() : state.previousScene()),
  stepForward: (state) => (state.isWorkbench ? state.stepForward() : state.nextScene()),
  previousChapter: (state) => state.previousChapter(),
  nextChapter: (state) => state.nextChapter(),
  toStart: (state) => state.toStart(),
  toEnd: (state) => state.toEnd(),
  slower: (state) => state.setSpeed(state.speed / speedStep),
  faster: (state) => state.setSpeed(state.speed * speedStep),
  crash: (state) => state.actByKey('crash'),
  restart: (state) => state.actByKey('restart'),
  partition: (_, page) => page.getState().openDialog('partition'),
  cutOff: (state) => state.actByKey('cutOff'),
  write: (state) => state.actByKey('write'),
  byHand: (state) => state.actByKey('byHand'),
  find: (_, page) => page.getState().openDialog('picker'),
  workbench: (state, page) => page.getState().setWorkbench(!state.isWorkbench),
  command: (state, page, document) => {
    // The story has no command line, but its search also takes commands.
    if (!state.isWorkbench) return page.getState().openDialog('picker');
    setViewFull(false);
    // What it still holds is selected, so that a new command replaces it.
    focus(document, '#command-line');
  },
  branches: (_, page) => page.getState().openDialog('branches'),
  stops: (_, page) => page.getState().openDialog('stops'),
  previousBranch: (state) => state.previousBranch(),
  nextBranch: (state) => state.nextBranch(),
  undo: (state) => state.undo(),
  redo: (state) => state.redo(),
  breakpoint: (state) => state.toggleBreakpointHere(),
  why: (_, page) => (askedNow() === null ? ask(currentRun(page.getState()), openQuestion) : stopAsking()),
  fillScreen: () => setViewFull(!isViewFull()),
  logsOrTime: (state) => showView(state, chosenView(state.entry) === 'logs' ? 'time' : 'logs'),
  beside: (_, page) => page.getState().openDialog('beside'),
  otherRun: (_, page) => turnToOther(page),
  export: (_, page) => page.getState().openDialog('export'),
  present: () => presenting.toggle(Date.now()),
  keys: (_, page) => page.getState().openDialog('keys'),
  escape: (_, page, document) => {
    if (!leaveField(document)) closeInnermost(page);
  },
};

function showView({ entry }: Player, view: ViewName): void {
  if (offeredViews(entry).includes(view)) chooseView(view, entry);
}

/** Escape first leaves a text field, so that all other keys work again. */
function leaveField({ activeElement: field }: Document): boolean {
  if (!(field instanceof HTMLElement && field.matches(textFields))) return false;
  field.blur();
  return true;
}

function focus(document: Document, selector: string): void {
  const focusNow = (): boolean => {
    const element = document.querySelector<HTMLInputElement>(selector);
    element?.focus();
    element?.select();
    return element !== null;
  };
  if (focusNow()) return;
  // This part of the page is still loading.
  const observer = new MutationObserver(() => {
    if (focusNow()) observer.disconnect();
  });
  observer.observe(document.body, { childList: true, subtree: true });
}
