import { readFileSync } from 'node:fs';
import { beforeAll, expect, it, vi } from 'vitest';
import { entries } from '../cli/entries';
import { shippedScenarios } from '../cli/shipped';
import { toArray } from '../engine/kernel/vector';
import { currentTrace } from '../engine/runs/selectors';
import { chooseView } from '../state/page/chosen-view';
import { createPage } from '../state/page/create-page';
import { openTab, playAlone } from '../state/page/open-tab';
import { startOver } from '../state/page/start-over';
import { createPlayer } from '../state/player/create-player';
import { stillClock } from '../state/player/player-fixture';
import { sourceOf } from '../state/player/source-fixture';
import { viewOn } from '../ui/band/shown-view';
import { protocolTabs } from './protocol-tabs';

const ids = protocolTabs.flatMap(({ healthyRun, variants }) => [healthyRun, ...variants]);
const withClients = 'lock-in-line';
const scenarios = shippedScenarios()
  .filter(({ id }) => [...ids, withClients].includes(id))
  .map(({ id, path }) => sourceOf(id, readFileSync(path, 'utf8')));

beforeAll(() => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

it('gives every protocol one tab', () => {
  expect(protocolTabs.flatMap(({ protocols }) => protocols).sort()).toEqual(
    entries.map(({ protocol }) => protocol.id).sort(),
  );
});

it.each(protocolTabs)('$name has its own first view, until the user chooses one', ({ healthyRun, protocols }) => {
  const player = createPlayer({ entries, scenarios }, stillClock(), { scenario: healthyRun });
  const viewAfter = (choice) => {
    chooseView(choice, player.getState().entry);
    return viewOn(createPage(player));
  };
  const first = ['zookeeper', 'raft'].includes(protocols[0]) ? 'states' : 'messages';
  expect(['time', null].map(viewAfter)).toEqual(['time', first]);
});

it('a view that was chosen in a run without clients does not hide the tree', () => {
  const player = createPlayer({ entries, scenarios }, stillClock(), { scenario: 'main-job' });
  const [page, { entry, open }] = [createPage(player), player.getState()];
  chooseView('logs', entry);
  const before = viewOn(page);
  open(scenarios.find(({ id }) => id === withClients));
  const after = viewOn(page);
  chooseView(null, entry);
  expect([before, after]).toEqual(['logs', 'znodes']);
});

it.each(protocolTabs)('$name plays one request, keeps the acts of the user, and starts over', (tab) => {
  const other = protocolTabs.findLast((each) => each !== tab);
  const workshop = { registry: { entries, scenarios }, clock: stillClock() };
  const player = createPlayer(workshop.registry, workshop.clock, { scenario: other.healthyRun });
  const [page, state] = [createPage(player), player.getState];
  const acts = () => toArray(currentTrace(state()).interventions).map(({ act }) => act.type);
  openTab(page, tab, workshop);
  expect([state().entry.protocol.id, acts()]).toEqual([tab.protocols[0], ['request']]);
  state().toEnd();
  state().command(`crash ${currentTrace(state()).setup.processes[0].name}`);
  const { playhead } = state();
  openTab(page, other, workshop);
  expect(acts()).toEqual(['request']);
  openTab(page, tab, workshop);
  expect([acts(), state().playhead]).toEqual([['request', 'crash'], playhead]);
  startOver(page);
  expect(acts()).toEqual(['request']);
  for (const id of tab.variants) {
    playAlone(page, id, workshop);
    openTab(page, other, workshop);
    openTab(page, tab, workshop);
    expect(state().scenario.id).toBe(id);
  }
});
