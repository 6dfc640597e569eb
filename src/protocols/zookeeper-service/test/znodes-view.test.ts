import { describe, expect, it } from 'vitest';
import { createTranslator } from '../../../engine/i18n/translator';
import { worldAt } from '../../../engine/kernel/run';
import { perform } from '../../../engine/scenario/play';
import { readScript } from '../../../engine/scenario/read-script';
import { layoutOf } from '../../../ui/views/znodes/layout';
import { treeMove } from '../../../ui/views/znodes/tree-move';
import { serviceEntry } from '../entries';
import { znodes } from '../explain/znodes';

/** The worlds before and after these commands. S3 leads. */
function worldsOf(first, commands) {
  const text = `---\nservers: 3\nclients: {A: {servers: S1}, B: {servers: S2}}\nznodes: {${first}}\n---\nrun settled\n${commands}\n`;
  const read = readScript({ file: '', text }, [serviceEntry]);
  expect(read.problems).toBeUndefined();
  const { trace, scenes } = perform(read.script);
  return { before: worldAt(trace, scenes[0].after - 1), world: trace.head.world };
}

describe('the tree of a server', () => {
  const worlds = worldsOf(
    '/gone: x, /same: x, /set: old',
    'B stat -w /later\nrun 50ms\nlatency S3 S2 500ms\nA set /set new\nA delete /gone\nA create -e /mine x\nrun 100ms',
  );
  const marksOf = (server, read) =>
    Object.fromEntries(
      znodes
        .treeOf(server, worlds)
        .childrenOf('/')
        .flatMap((znode) => (read(znode) ? [[znode.name, read(znode)]] : [])),
    );

  it('marks what has changed on this server', () => {
    expect(marksOf(1, ({ change }) => change)).toEqual({ gone: 'deleted', mine: 'created', set: 'changed' });
    expect(marksOf(2, ({ change }) => change)).toEqual({});
  });

  it('marks what it lacks', () => {
    expect(znodes.copies(worlds.world).map(({ standing }) => standing)).toEqual(['level', 'behind', 'reference']);
    expect(marksOf(2, ({ lag }) => lag?.id)).toEqual({
      gone: 'znodes.lag.deleted',
      mine: 'znodes.lag.missing',
      set: 'znodes.lag.data',
    });
    expect(marksOf(1, ({ lag }) => lag)).toEqual({});
  });

  it('names owners and watchers, also of a znode that does not exist yet', () => {
    expect(marksOf(3, ({ life }) => life?.values.client)).toEqual({ mine: 'A' });
    expect(marksOf(3, ({ watchers }) => watchers[0])).toEqual({ later: { client: 'B', server: 'S2', kind: 'data' } });
  });

  it('has the Stat of its own copy, and says who deleted a znode', () => {
    const detail = (server, path) => znodes.treeOf(server, worlds).detailOf(path);
    expect([1, 2].map((server) => detail(server, '/set').stat.find(({ name }) => name === 'version').value)).toEqual([
      '1',
      '0',
    ]);
    expect(detail(1, '/').lists[1].lines).toMatchObject([[{ values: { client: 'A', path: '/gone' } }]]);
  });

  it('stays the same object while nothing in it changes', () =>
    expect(znodes.treeOf(1, { ...worlds, world: { ...worlds.world } })).toBe(znodes.treeOf(1, worlds)));

  it('comes from the disk of a dead server', () => {
    const dead = worldsOf('/a: old', 'crash S2\nA set /a new\nrun 100ms');
    expect(znodes.copies(dead.world)[1]).toMatchObject({ isDown: true, standing: 'behind' });
    expect(znodes.treeOf(2, dead).childrenOf('/')[0]).toMatchObject({
      data: 'old',
      change: null,
      lag: { values: { data: 'new' } },
    });
  });
});

describe.each([
  ['a band', { width: 1000, height: 180 }],
  ['a phone', { width: 330, height: 300 }],
])('a large tree in %s', (_, room) => {
  const many = Array.from({ length: 60 }, (_, i) => `/jobs/job${i + 10}: x`);
  const tree = znodes.treeOf(3, worldsOf(`/a: x, /jobs: x, ${many.join(', ')}`, 'A set /jobs/job55 y\nrun 100ms'));
  const layoutWith = (opened, wanted = null) =>
    layoutOf(tree, room, { opened: new Map(opened), wanted }, createTranslator('en'));
  const jobsIn = ({ twigs }) =>
    twigs.filter(({ depth, isRest }) => depth === 2 && !isRest).map(({ label }) => label.name);

  it('folds until it fits, keeps what has changed, and counts the rest', () => {
    const layout = layoutWith([]);
    expect(layout.width).toBeLessThanOrEqual(room.width);
    expect(layout.height).toBeLessThanOrEqual(room.height);
    expect(jobsIn(layout)).toContain('job55');
    expect(layout.twigs.find(({ id }) => id === '/jobs/').hidden).toBe(60 - jobsIn(layout).length);
  });

  it('opens and closes as the user wishes', () => {
    expect(jobsIn(layoutWith([['/jobs', 200]]))).toHaveLength(60);
    expect(jobsIn(layoutWith([['/jobs', 0]]))).toEqual([]);
    expect(jobsIn(layoutWith([], '/jobs/job69'))).toContain('job69');
  });

  it('has the keys of a tree', () => {
    const { twigs } = layoutWith([]);
    const moveBy = (from, key) => {
      const { type, twig } = treeMove(
        twigs,
        twigs.find(({ id }) => id === from),
        key,
      );
      return `${type} ${twig.id}`;
    };
    expect(moveBy('/a', 'ArrowDown')).toBe('choose /jobs');
    expect(moveBy('/a', 'ArrowUp')).toBe('choose /');
    expect(moveBy('/a', 'End')).toBe('choose /zookeeper');
    expect(moveBy('/jobs', 'ArrowLeft')).toBe('close /jobs');
    expect(moveBy('/jobs/job55', 'ArrowLeft')).toBe('choose /jobs');
    expect(moveBy('/jobs/', 'Enter')).toBe('open /jobs/');
    expect(moveBy('/zookeeper', 'ArrowRight')).toBe('open /zookeeper');
  });
});
