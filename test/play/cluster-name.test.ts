import { beforeAll, describe, expect, it, vi } from 'vitest';
import { entries } from '../../src/cli/entries';
import { conditionsOf, membersOf } from '../../src/engine/runs/cluster-name';
import { clusterOf } from '../../src/engine/runs/resized-cluster';
import { currentTrace, worldAtPlayhead } from '../../src/engine/runs/selectors';
import { cleanStart } from '../../src/state/page/clean-start';
import { createPage } from '../../src/state/page/create-page';
import { playAlone } from '../../src/state/page/open-tab';
import { resize } from '../../src/state/page/resize';
import { wasOnlyTried } from '../../src/state/page/tried-clusters';
import { liveCluster } from '../../src/state/player/live/live-fixture';
import { tabRegistry, tabSources } from './network-fixture';

beforeAll(() => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

function visit(id) {
  const { player, get, clock } = liveCluster('---\nservers: 3\n---\nrun settled\n');
  const [page, workshop] = [createPage(player), { registry: tabRegistry, clock }];
  get().know(tabRegistry);
  playAlone(page, id, workshop);
  const conditions = () =>
    conditionsOf(get().entry, worldAtPlayhead(get()), 'group' in get().scenario.parts.fields).map(({ id }) =>
      id.split('.').at(-1),
    );
  return { page, get, workshop, conditions };
}

describe('the name of a cluster', () => {
  it.each([
    ['main-job', 'servers', 5],
    ['paxos-one-value', 'acceptors', 3],
    ['s-2pc-1', 'participants', 3],
    ['saga-completes', 'services', 3],
  ])('counts the members of %s', (id, of, count) => {
    const cluster = clusterOf(
      tabSources.find((each) => each.id === id),
      entries,
    );
    expect(membersOf(cluster).map(({ values }) => values)).toEqual([{ of, count }]);
  });

  it('has no condition in the run of a tab', () => {
    expect(tabSources.filter(({ id }) => visit(id).conditions().length > 0).map(({ id }) => id)).toEqual([]);
  });

  it.each([
    [{ preset: 'continent' }, ['slowNetwork']],
    [{ preset: 'slow-disks', loss: 0.01 }, ['slowDisks', 'loss']],
    [{ times: { electionTimeout: [400, 800] } }, ['otherTimes']],
    [{ latency: [1, 2] }, ['otherTimes']],
  ])('names the network %j', (network, names) => {
    const { page, conditions } = visit('raft-healthy');
    resize(page, { network });
    expect(conditions()).toEqual(names);
  });

  it('names links that an act has changed', () => {
    const { get, conditions } = visit('raft-healthy');
    const [from, to] = currentTrace(get()).setup.processes.map(({ id }) => id);
    get().act([
      { type: 'slowLink', from, to, factor: 10 },
      { type: 'loss', from, to, share: 0.1 },
    ]);
    get().toEnd();
    expect(conditions()).toEqual(['slowLinks', 'lossyLinks']);
  });
});

it('a clean start has the default pace, and keeps the language and the theme', () => {
  const { page, get, workshop } = visit('raft-healthy');
  page.getState().setLanguage('zh-CN');
  page.getState().setTheme('dark');
  page.getState().first.setState({ speed: 4, explainsEveryStep: true });
  page.getState().setWorkbench(true);
  cleanStart(page, 'main-job', workshop);
  expect(get()).toMatchObject({ scenario: { id: 'main-job' }, speed: 1, explainsEveryStep: false });
  expect(page.getState()).toMatchObject({ language: 'zh-CN', theme: 'dark', isWorkbench: false });
});

it.each([
  ['a preset before another run', { preset: 'world' }, 'leave', true],
  ['own times before the next try', { latency: [1, 2] }, 'try', true],
  ['own times before another run', { latency: [1, 2] }, 'leave', false],
  ['a preset with a kill', { preset: 'world' }, 'kill', false],
])('the page decides whether to save %s', (_, network, then, isLeftOut) => {
  const { page, get, workshop } = visit('raft-healthy');
  resize(page, { network });
  const { scenario } = get();
  if (then === 'kill') get().command('crash S1');
  if (then === 'leave') playAlone(page, 'main-job', workshop);
  else resize(page, { count: 3 });
  expect(wasOnlyTried(page.getState().leftRuns.of(scenario), get().scenario)).toBe(isLeftOut);
});
