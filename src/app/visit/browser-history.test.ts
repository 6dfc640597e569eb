import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { entries as protocols } from '../../cli/entries';
import { currentTrace } from '../../engine/runs/selectors';
import { checkDialogs, checkRoute, openInquiry } from '../../state/page/checking';
import { beginLockStep } from '../../state/page/compare/lock-step';
import { endPair, lookAt, pairOf } from '../../state/page/compare/pair';
import type { PageStore } from '../../state/page/contract';
import { createPage } from '../../state/page/create-page';
import { playRoute } from '../../state/page/route';
import { addressOf, routeAt } from '../../state/page/routes';
import { showAlone } from '../../state/page/show-alone';
import { startOver } from '../../state/page/start-over';
import { leaveCover, openerOf } from '../../state/page/way-back';
import type { PlayerStore } from '../../state/player/contract';
import { createPlayer } from '../../state/player/create-player';
import { playerOf, stillClock } from '../../state/player/player-fixture';
import { sourceOf } from '../../state/player/source-fixture';
import { followHistory } from './browser-history';
import { browser } from './history-fixture';

beforeAll(() => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

const nothingSaved = { has: () => false, open: async () => undefined };

let page: PageStore;
let tab: ReturnType<typeof browser>;
const state = () => page.getState().first.getState();
const dialog = () => page.getState().where.dialog;
const openDialog = (...args) => page.getState().openDialog(...args);
const route = () => page.getState().where.route;
const navigate = (to) => page.getState().navigate(typeof to === 'string' ? routeAt(to) : to);
const address = () => addressOf(route());
const newPage = () => createPage(playerOf('---\nservers: 3\n---\nrun settled\n'));
beforeEach(() => {
  page = newPage();
  tab = browser();
  followHistory(page, tab.window, nothingSaved);
});

describe('the Back button', () => {
  it('closes a dialog, and Forward opens it again', () => {
    openDialog('picker');
    tab.go(-1);
    expect(dialog()).toBeNull();
    tab.go(1);
    expect(dialog()?.id).toBe('picker');
  });

  it('reports no undo when it leaves a run that was opened again', () => {
    const { scenario } = state();
    state().open({ ...scenario });
    tab.go(-1);
    expect(state().scenario).toBe(scenario);
    expect(state().notice).toBeNull();
    tab.go(1);
    expect(state().notice).toBeNull();
  });

  it('leaves an answer of the checker for its list, and Forward asks the same again', () => {
    const inquiry = { protocol: 'raft', own: null, goal: null, rule: 'vote-on-disk' };
    navigate(checkRoute(checkDialogs.rules));
    openInquiry(page, inquiry);
    tab.go(-1);
    expect(address()).toBe('#check=rules');
    tab.go(1);
    expect(route()).toEqual({ screen: 'check', id: checkDialogs.rule, inquiry });
  });

  it('leaves a question for its list, and skips the screens that have only led there', () => {
    for (const to of ['#study', '#practise=all', { screen: 'starting' }, '#round=practice']) navigate(to);
    tab.go(-1);
    expect(address()).toBe('#practise=all');
    tab.go(-1);
    expect(route()).toEqual(playRoute);
  });

  it('gives up a round that is still loading, so Forward does not wait for it', () => {
    navigate({ screen: 'starting' });
    tab.go(-1);
    tab.go(1);
    expect(route()).toEqual({ screen: 'resume', last: 'list' });
  });

  it('leaves a lesson with all its stops at once, and the address follows the place', () => {
    navigate('#course');
    for (const stop of [0, 1, 2]) navigate({ screen: 'lesson', id: 'locks', stop });
    expect(tab.window.location.hash).toBe('#lesson=locks&stop=3');
    tab.go(-1);
    expect(route()).toEqual({ screen: 'contents' });
    tab.go(1);
    expect(route()).toEqual({ screen: 'lesson', id: 'locks', stop: 2 });
    navigate(playRoute);
    expect(tab.window.location.hash).toBe('');
  });

  it('needs no more presses after a reload, which keeps the question of the checker and its way back', () => {
    const inquiry = { protocol: 'raft', own: null, goal: null, rule: null, bounds: { crashes: 2 } };
    navigate('#course');
    openInquiry(page, inquiry);
    page = newPage();
    navigate(tab.window.location.hash);
    followHistory(page, tab.window, nothingSaved);
    expect([tab.window.history.state.at, route().inquiry]).toEqual([2, inquiry]);
    leaveCover(page);
    expect(address()).toBe('#course');
  });

  it('follows the address of an entry that an earlier version has made', () => {
    tab.window.history.replaceState({ at: 0, dialog: 'course', course: { view: 'runs' } }, '', '#runs');
    navigate('#teach');
    tab.go(-1);
    expect([address(), dialog()]).toEqual(['#runs', null]);
  });

  it('returns from a result to its search, until the user closes that', () => {
    const search = { query: 'quorum', group: null, key: 'question who-leads' };
    openDialog('picker');
    openDialog('picker', { search });
    navigate('#question=who-leads');
    tab.go(-1);
    expect([route(), dialog()]).toEqual([playRoute, { id: 'picker', search }]);
    openDialog(null);
    tab.go(-1);
    expect(tab.hasLeft()).toBe(true);
  });

  it('does not return to a dialog that the user has closed', () => {
    openDialog('picker');
    openDialog(null);
    tab.go(-1);
    expect(tab.hasLeft()).toBe(true);
  });

  it('returns to the overview that opened the run, and then to the run before', () => {
    const { scenario, entry, step } = state();
    openDialog('picker');
    navigate('#table=costs');
    showAlone(page, { entries: [entry] }, { trace: currentTrace(state()), step }, 'one write');
    tab.go(-1);
    expect(address()).toBe('#table=costs');
    tab.go(1);
    expect([route(), state().title]).toEqual([playRoute, 'one write']);
    tab.go(-2);
    expect([route(), dialog()]).toEqual([playRoute, null]);
    expect(state().scenario).toBe(scenario);
  });

  it('gives each run its own way back', () => {
    const { entry, step } = state();
    for (const id of ['#table=costs', '#table=commit']) {
      navigate(id);
      showAlone(page, { entries: [entry] }, { trace: currentTrace(state()), step }, id);
    }
    tab.go(-2);
    expect([state().title, addressOf(openerOf(page.getState().where))]).toEqual(['#table=costs', '#table=costs']);
  });

  it('loses no act on either side of Start over, and Undo still works there', () => {
    const acts = () => currentTrace(state()).interventions.length;
    state().toEnd();
    state().command('crash S1');
    startOver(page);
    expect(acts()).toBe(0);
    state().toEnd();
    for (const line of ['crash S2', 'crash S3']) state().command(line);
    tab.go(-1);
    expect(acts()).toBe(1);
    state().command('start S1');
    tab.go(1);
    expect(state().undoable.at(-1)?.what).toBe('crash S3');
    state().undo();
    expect(acts()).toBe(1);
  });

  it('returns to the run before, with what the user did there', () => {
    state().toEnd();
    state().command('crash S1');
    const first = state().scenario;
    openDialog('picker');
    state().open(sourceOf('other', '---\nservers: 5\n---\nrun settled\n'));
    openDialog(null);
    state().command('crash S2');
    tab.go(-1);
    expect(state().scenario).toBe(first);
    expect(state().commandLog.map(({ text }) => text)).toContain('crash S1');
    tab.go(1);
    expect(state().scenario.id).toBe('other');
  });
});

describe('the Back button after a comparison', () => {
  const open = (id: string): void =>
    page.getState().moveOn((first) => {
      first.getState().open(sourceOf(id, '---\nservers: 3\n---\nrun 1ms\n'));
      return {};
    });
  const partner = () => pairOf(page)?.runs[1];
  let second: PlayerStore;
  beforeEach(() => {
    open('compared');
    second = playerOf('---\nservers: 3\n---\nrun 1ms\n');
    beginLockStep(page, second, stillClock(), { moments: [] });
  });

  it('returns to both runs, and leaves both', () => {
    lookAt(page, 1);
    open('other');
    tab.go(-1);
    expect(state().scenario.id).toBe('compared');
    expect(partner()).toBe(second);
    expect(pairOf(page)?.crux).toEqual({ moments: [] });
    tab.go(-1);
    expect(state().scenario.id).not.toBe('compared');
    expect(partner()).toBeUndefined();
  });

  it('returns to the acts in the second run after Start over', () => {
    const acts = () => currentTrace(second.getState()).interventions.length;
    second.getState().toEnd();
    second.getState().command('crash S1');
    startOver(page);
    expect([partner() === second, acts()]).toEqual([true, 0]);
    tab.go(-1);
    expect([partner() === second, acts()]).toEqual([true, 1]);
  });

  it('returns to one run if the user had ended the comparison', () => {
    endPair(page);
    open('other');
    tab.go(-1);
    expect(state().scenario.id).toBe('compared');
    expect(partner()).toBeUndefined();
  });
});

describe('a run that clients join', () => {
  const size = (): number => currentTrace(state()).setup.processes.length;
  async function joinTwiceAndUndo(): Promise<void> {
    await state().addClient();
    await state().addClient();
    state().undo();
    expect(size()).toBe(4);
  }
  beforeEach(() => {
    const scenarios = [sourceOf('own', '---\nservers: 3\n---\nrun settled\n')];
    page = createPage(createPlayer({ entries: protocols, scenarios }, stillClock()));
    tab = browser();
    followHistory(page, tab.window, nothingSaved);
    state().toEnd();
  });

  it('is one place', async () => {
    await joinTwiceAndUndo();
    tab.go(-1);
    expect(tab.hasLeft()).toBe(true);
  });

  it('keeps its clients at an entry from before they joined', async () => {
    navigate('#table=costs');
    navigate(playRoute);
    await joinTwiceAndUndo();
    startOver(page);
    tab.go(-3);
    expect([address(), size()]).toEqual(['', 4]);
  });
});
