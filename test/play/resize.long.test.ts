import { beforeAll, expect, it, vi } from 'vitest';
import { entries } from '../../src/cli/entries';
import { toArray } from '../../src/engine/kernel/vector';
import { frontMatterText } from '../../src/engine/runs/front-matter-text';
import { nextSize, resizedCluster } from '../../src/engine/runs/resized-cluster';
import { currentTrace } from '../../src/engine/runs/selectors';
import { perform } from '../../src/engine/scenario/play';
import { readParts } from '../../src/engine/scenario/script';
import { reopen } from '../../src/engine/sharing/reopen';
import { savedRunOf } from '../../src/engine/sharing/save-run';
import { createPage } from '../../src/state/page/create-page';
import { resize } from '../../src/state/page/resize';
import { startOver } from '../../src/state/page/start-over';
import { createPlayer } from '../../src/state/player/create-player';
import { stillClock } from '../../src/state/player/player-fixture';
import { sourceOf } from '../../src/state/player/source-fixture';
import { playsQuickly } from '../../src/state/player/story/pace';

const variants = [
  'servers: 5',
  'servers: 3, config: {variant: paper}',
  'servers: 5, clients: {A: {servers: S5, start: later, shuffle: off}}',
  'servers: 3, observers: 2',
  'servers: 3, observers: 1, clients: 2',
  'servers: 3, clients: 2',
  'protocol: raft, learners: 2, config: {checkQuorum: on}',
  'protocol: raft, config: {preVote: on}',
  'protocol: paxos, proposers: 2, acceptors: 4, quorums: grid',
  'protocol: paxos, servers: 5, config: {main: S5}',
  'protocol: multi-paxos, config: {prepares: always}',
  'protocol: fast-paxos',
  'protocol: paxos-commit',
  'protocol: two-phase-commit, config: {cooperation: on}, rules: {in-doubt-waits: off}',
  'protocol: two-phase-commit, config: {variant: presumed-abort}',
  'protocol: two-phase-commit, config: {variant: presumed-commit}',
  'protocol: three-phase-commit, config: {variant: book}',
  'protocol: three-phase-commit, config: {variant: skeen}',
];
const scenarios = variants.map((fields) => sourceOf(fields, `---\n{${fields}}\n---\n`));

beforeAll(() => {
  vi.stubGlobal('window', { matchMedia: () => ({ matches: true }) });
  return () => vi.unstubAllGlobals();
});

it('stays between 3 and 9, or 2 and 9 for servers, and leads there from other sizes', () => {
  const next = (of, way, counts) => counts.map((count) => nextSize({ of, count }, way));
  expect(next('acceptors', -1, [1, 3, 4, 9, 12])).toEqual([null, null, 3, 8, 9]);
  expect(next('acceptors', 1, [1, 3, 8, 9, 12])).toEqual([3, 4, 9, null, null]);
  expect([...next('servers', -1, [2, 3]), ...next('servers', 1, [1, 2])]).toEqual([null, 2, 2, 3]);
});

it('is offered by every protocol but the sagas', () => {
  expect(entries.filter(({ sizing }) => !sizing.sizeOf).map(({ protocol }) => protocol.id)).toEqual([
    'saga',
    'tcc',
    'outbox',
  ]);
});

it.each(scenarios)('gives $id a healthy cluster of every size, in the same variant', (old) => {
  const cluster = readParts({ file: old.id, parts: old.parts }, entries).script;
  const { portrait, sizing } = cluster.entry;
  const kept = (setup) => [
    setup.protocol,
    portrait.variant(setup),
    sizing.nonVoters?.countIn(setup),
    sizing.switches?.map(({ isOn }) => isOn(setup)),
    setup.processes.filter(({ kind }) => kind === 'client').map(({ name }) => name),
  ];
  for (let count = sizing.sizeOf(cluster.setup).of === 'servers' ? 2 : 3; count <= 9; count++) {
    const { id, parts } = resizedCluster(cluster, { count });
    const text = frontMatterText(parts.fields) + [...parts.lines, 'expect request 1 ok'].join('\n');
    const read = readParts({ file: id, parts: sourceOf(id, text).parts }, entries);
    expect(read.problems, text).toBeUndefined();
    const { trace, scenes, ...faults } = perform(read.script);
    expect(faults, text).toEqual({ refused: null, unreached: null, failedExpectations: [], brokenInvariants: [] });
    const { setup, head } = trace;
    expect([sizing.sizeOf(setup).count, setup.rulesOff, kept(setup)]).toEqual([count, [], kept(cluster.setup)]);
    expect(head.world.processes.filter(({ status }) => status !== 'up')).toEqual([]);
  }
});

it.each([
  ['servers: 5', { nonVoters: 1 }, { servers: 5, observers: 1 }],
  ['servers: 25', { nonVoters: 1 }, { servers: 9, observers: 1 }],
  ['servers: 3, observers: 2', { nonVoters: 0 }, { servers: 3 }],
  ['servers: 3, observers: 2', { toggled: 'variant' }, { servers: 3, config: { variant: 'paper' } }],
  ['servers: 3, config: {variant: paper}', { nonVoters: 2 }, { servers: 3, observers: 2 }],
  ['protocol: raft, config: {preVote: on}', { toggled: 'preVote' }, { servers: 5 }],
  [
    'protocol: raft, learners: 1, config: {preVote: on}',
    { toggled: 'checkQuorum' },
    { learners: 1, config: { preVote: 'on', checkQuorum: 'on' } },
  ],
])('changes {%s} by %j', (fields, change, expected) => {
  const read = ({ id, parts }) => readParts({ file: id, parts }, entries).script;
  const old = read(sourceOf('old', `---\n{${fields}}\n---\n`));
  const wanted = read(sourceOf('new', frontMatterText({ protocol: old.setup.protocol, ...expected })));
  expect(read(resizedCluster(old, change)).setup).toEqual(wanted.setup);
});

it.each([variants[0], variants[2], variants.at(-1)])('can save %s in another size, and start it over', (scenario) => {
  const known = { entries, scenarios };
  const player = createPlayer(known, stillClock(), { scenario });
  player.setState({ isWorkbench: false, isLive: true });
  const [page, state] = [createPage(player), player.getState];
  const now = () => [state().title, state().step, toArray(currentTrace(state()).interventions), playsQuickly(state())];
  resize(page, { count: 4 });
  const begun = now();
  expect(state().title).toMatch(/^A cluster with 4 /);
  expect(playsQuickly(state())).toBe(true);
  state().toEnd();
  state().command(`crash ${currentTrace(state()).setup.processes[0].name}`);
  const { run, view } = reopen(savedRunOf(state(), known), known);
  state().show(run, view);
  startOver(page);
  expect(now()).toEqual(begun);
});
