import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { createPage } from '../../state/page/create-page';
import { addressOf, routeAt } from '../../state/page/routes';
import { playerOf } from '../../state/player/player-fixture';
import { sourceOf } from '../../state/player/source-fixture';
import { followHistory } from './browser-history';
import { browser } from './history-fixture';

beforeAll(() => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

const text = '---\nservers: 3\n---\nrun 1ms\n';
let page: ReturnType<typeof createPage>;
let tab: ReturnType<typeof browser>;
let onSave: (id: string) => void;
/** The ids of the saved runs. Each is also the id of its scenario. */
let stored: Set<string>;
let opened: string[];
const shown = () => page.getState().where.scenario.id;
const loaded = () => new Promise((resolve) => setImmediate(resolve));

function show(id, route) {
  page.getState().moveOn((first) => {
    first.getState().open(sourceOf(id, text));
    return {};
  }, route);
}

function open(id) {
  show(id);
  stored.add(id);
  onSave(id);
}

function loadPage(id) {
  page = createPage(playerOf(text));
  show(id);
  onSave = followHistory(page, tab.window, {
    has: (each) => stored.has(each),
    open: async (each, { isWanted, showing }) => {
      await Promise.resolve();
      if (!isWanted()) return;
      opened.push(each);
      showing(() => show(each, page.getState().where.route));
      onSave(each);
    },
  });
  stored.add(id);
  onSave(id);
}

async function go(...ways) {
  for (const way of ways) tab.go(way);
  await loaded();
  return shown();
}

beforeEach(() => {
  [tab, stored, opened] = [browser(), new Set(), []];
  loadPage('first');
});

describe('after a reload', () => {
  function reloadAfter(...ids) {
    for (const id of ids) open(id);
    loadPage(ids.at(-1));
  }

  it('Back and Forward go through the saved runs, and load each once', async () => {
    reloadAfter('second', 'third');
    const path = [await go(-1), await go(-1), await go(1), await go(1)];
    expect(path).toEqual(['second', 'first', 'second', 'third']);
    expect([opened, tab.hasLeft()]).toEqual([['second', 'first'], false]);
  });

  it('Back skips a run that is no longer saved', async () => {
    reloadAfter('second', 'third');
    stored.delete('second');
    expect(await go(-1)).toBe('first');
  });

  it('Back shows a screen at once, and its run follows', async () => {
    page.getState().navigate(routeAt('#table=costs'));
    reloadAfter('second');
    tab.go(-1);
    const place = () => [addressOf(page.getState().where.route), shown()];
    expect(place()).toEqual(['#table=costs', 'second']);
    await loaded();
    expect(place()).toEqual(['#table=costs', 'first']);
    await go(-1);
    expect([...place(), opened]).toEqual(['', 'first', ['first']]);
  });

  it('two quick presses of Back leave each entry its own run', async () => {
    reloadAfter('second', 'third');
    expect([await go(-1, -1), await go(1)]).toEqual(['first', 'second']);
  });

  it('a run that the user opens meanwhile stays', async () => {
    reloadAfter('second');
    tab.go(-1);
    open('other');
    expect([await go(), opened]).toEqual(['other', []]);
  });

  it('Back follows an entry of 0.8.0, which names no run', async () => {
    reloadAfter('second');
    const kept = { route: routeAt('#course'), back: null, dialog: null };
    tab.window.history.replaceState({ at: 1, kept }, '', '#course');
    tab.window.history.pushState({ at: 2 }, '', '');
    loadPage('third');
    expect([await go(-1), addressOf(page.getState().where.route)]).toEqual(['third', '#course']);
  });
});
