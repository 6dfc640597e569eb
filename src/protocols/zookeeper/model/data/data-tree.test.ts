import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shareOf } from '../../../../../test/share';
import { zxidOf } from '../zxid';
import {
  applyTxn,
  type DataTree,
  emptyTree,
  nodeCount,
  nodes,
  read,
  type Stat,
  type Txn,
  type TxnBody,
  utf8Length,
} from './data-tree';
import { emptyOutstanding, prepare } from './prepare-request';

const txn = (counter: number, body: TxnBody): Txn => ({ zxid: zxidOf(1, counter), time: 1000 + counter, body });
const create = (path: string, parentCversion: number, data = ''): TxnBody => ({
  type: 'create',
  path,
  data,
  parentCversion,
});

function applied(bodies: readonly TxnBody[], tree: DataTree = emptyTree): DataTree {
  return bodies.reduce((before, body, index) => applyTxn(before, txn(index + 1, body)), tree);
}

function statAt(tree: DataTree, path: string): Stat {
  const answer = read(tree, { type: 'exists', path });
  if (!answer.ok) throw new Error(`${path}: ${answer.error}`);
  return answer.stat;
}

const paths = (tree: DataTree): readonly string[] => Array.from(nodes(tree), ({ path }) => path);

describe('a delete', () => {
  it('raises the pzxid of the parent even if the child is already gone', () => {
    const tree = applied([create('/a', 1), { type: 'delete', path: '/a/b' }]);
    expect(statAt(tree, '/a')).toMatchObject({ pzxid: zxidOf(1, 2), cversion: 0 });
  });
});

describe('reading', () => {
  const tree = applied([create('/a', 1, 'x'), create('/a/c', 1), create('/a/b', 2)]);

  it('answers with data, children by name, and the Stat', () => {
    const stat = statAt(tree, '/a');
    expect(read(tree, { type: 'getData', path: '/a' })).toEqual({ ok: true, type: 'getData', data: 'x', stat });
    expect(read(tree, { type: 'exists', path: '/a' })).toEqual({ ok: true, type: 'exists', stat });
    expect(read(tree, { type: 'getChildren', path: '/a' })).toEqual({
      ok: true,
      type: 'getChildren',
      children: ['b', 'c'],
      stat,
    });
  });

  it('refuses a NUL only in `exists`', () => {
    expect(read(tree, { type: 'exists', path: '/a\0' })).toEqual({ ok: false, error: 'BADARGUMENTS' });
    expect(read(tree, { type: 'getData', path: '/a\0' })).toEqual({ ok: false, error: 'NONODE' });
  });

  it('lists each znode directly before its descendants', () => {
    const siblings = applied([create('/a-b', 1), create('/a', 2), create('/a/c', 1)]);
    expect(paths(siblings).slice(0, 4)).toEqual(['/', '/a', '/a/c', '/a-b']);
  });
});

it('counts the same bytes as an encoder', async () => {
  const unit = fc.integer({ min: 0, max: 0xffff }).map((code) => String.fromCharCode(code));
  const text = fc.oneof(fc.string({ unit, maxLength: 20 }), fc.string({ unit: 'binary', maxLength: 20 }));
  const property = fc.property(text, (sample) => {
    expect(utf8Length(sample)).toBe(new TextEncoder().encode(sample).length);
  });
  await fc.assert(property, { seed: 4, numRuns: shareOf(2000) });
});

/** Only a few paths, so that most writes find an existing znode, parent or child. */
const somePath = fc.constantFrom('/a', '/b', '/a/a', '/a/b', '/a/a/a', '/a/a/b', '/b/a', '/zookeeper/a');
const someWrite = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({ type: fc.constant('create' as const), path: somePath, data: fc.constantFrom('', 'x', 'é') }),
  },
  {
    weight: 3,
    arbitrary: fc.record({ type: fc.constant('delete' as const), path: somePath, version: fc.constantFrom(-1, 0) }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('setData' as const),
      path: fc.oneof(somePath, fc.constant('/')),
      data: fc.constantFrom('', 'yy'),
      version: fc.constantFrom(-1, 0, 1),
    }),
  },
);

/** The transactions for random requests. The leader applies each one before it prepares the next. */
const history = fc.array(someWrite, { maxLength: 80 }).map((requests) => {
  const txns: Txn[] = [];
  let tree = emptyTree;
  for (const [index, request] of requests.entries()) {
    const made = txn(index + 1, prepare(tree, emptyOutstanding, request, zxidOf(1, index + 1)).body);
    tree = applyTxn(tree, made);
    txns.push(made);
  }
  return txns;
});

type TwinNode = { data: string | null; stat: { -readonly [K in keyof Stat]: Stat[K] }; readonly children: Set<string> };

/** A second DataTree, written like ZooKeeper's own: one mutable table of all paths. */
function twinOf(txns: readonly Txn[]): Map<string, TwinNode> {
  const table = new Map(
    Array.from(nodes(emptyTree), ({ path, data, stat }): [string, TwinNode] => [
      path,
      { data, stat: { ...stat, cversion: 0 }, children: new Set() },
    ]),
  );
  for (const path of table.keys()) if (path !== '/') table.get(above(path))?.children.add(path);
  for (const each of txns) changeTwin(table, each);
  return table;
}

const above = (path: string): string => path.replace(/\/[^/]*$/, '') || '/';

function changeTwin(table: Map<string, TwinNode>, { zxid, time, body }: Txn): void {
  if (body.type === 'create') {
    const { parentCversion, path, data } = body;
    const parent = table.get(above(path));
    if (parent === undefined) return;
    if (parentCversion > parent.stat.cversion) Object.assign(parent.stat, { cversion: parentCversion, pzxid: zxid });
    if (parent.children.has(path)) return;
    parent.children.add(path);
    const counters = {
      version: 0,
      cversion: 0,
      aversion: 0,
      ephemeralOwner: 0,
      dataLength: 0,
      numChildren: 0,
    } as const;
    const stat = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: time, mtime: time, ...counters };
    table.set(path, { data, stat, children: new Set() });
  } else if (body.type === 'delete') {
    const parent = table.get(above(body.path));
    parent?.children.delete(body.path);
    if (parent !== undefined && zxid > parent.stat.pzxid) parent.stat.pzxid = zxid;
    table.delete(body.path);
  } else if (body.type === 'setData') {
    const node = table.get(body.path);
    if (node === undefined) return;
    node.data = body.data;
    Object.assign(node.stat, { mzxid: zxid, mtime: time, version: body.version });
  }
}

function shown(table: ReadonlyMap<string, TwinNode>): Record<string, unknown> {
  const entries = Array.from(table, ([path, { data, stat, children }]) => {
    const cversion = 2 * stat.cversion - children.size;
    return [
      path,
      {
        path,
        data,
        stat: { ...stat, cversion, dataLength: Buffer.byteLength(data ?? ''), numChildren: children.size },
      },
    ] as const;
  });
  return Object.fromEntries(entries);
}

const byPath = (tree: DataTree) => Object.fromEntries(Array.from(nodes(tree), (znode) => [znode.path, znode]));

const applyAll = (tree: DataTree, txns: readonly Txn[]): DataTree => txns.reduce(applyTxn, tree);

describe('random histories', () => {
  it('give the same tree as a plain table of all paths', async () => {
    const property = fc.property(history, (txns) => {
      const tree = applyAll(emptyTree, txns);
      expect(byPath(tree)).toEqual(shown(twinOf(txns)));
      expect(nodeCount(tree)).toBe(paths(tree).length);
    });
    await fc.assert(property, { seed: 5, numRuns: shareOf(300) });
  });

  // A server loads a snapshot and then replays a log that can start long before the snapshot.
  it('give the same tree if a server replays a part that its snapshot contains', async () => {
    const property = fc.property(history, fc.nat(), fc.nat(), (txns, first, second) => {
      const [from, to] = [first % (txns.length + 1), second % (txns.length + 1)].sort((a, b) => a - b);
      const snapshot = applyAll(emptyTree, txns.slice(0, to));
      const [replayed, straight] = [applyAll(snapshot, txns.slice(from)), applyAll(emptyTree, txns)];
      expect(byPath(replayed)).toEqual(byPath(straight));
      expect(nodeCount(replayed)).toBe(nodeCount(straight));
    });
    await fc.assert(property, { seed: 6, numRuns: shareOf(500) });
  });

  it('do not change earlier versions of the tree', async () => {
    const property = fc.property(history, (txns) => {
      const versions: { readonly tree: DataTree; readonly text: string }[] = [];
      let tree = emptyTree;
      for (const each of txns) {
        versions.push({ tree, text: JSON.stringify(tree) });
        tree = applyTxn(tree, each);
      }
      for (const version of versions) expect(JSON.stringify(version.tree)).toBe(version.text);
    });
    await fc.assert(property, { seed: 7, numRuns: shareOf(50) });
  });
});

it('shares almost all objects between two versions of a large tree', () => {
  const names = Array.from({ length: 1000 }, (_, index) => `/n${index}`);
  const tree = applied(names.map((path, index) => create(path, index + 1)));
  const old = objectsIn(tree, new Set());
  const next = applyTxn(tree, txn(2000, create('/n500/child', 1)));
  const copied = [...objectsIn(next, new Set())].filter((object) => !old.has(object));
  expect(old.size).toBeGreaterThan(2000);
  expect(copied.length).toBeLessThan(30);
});

function objectsIn(value: unknown, found: Set<object>): Set<object> {
  if (typeof value !== 'object' || value === null || found.has(value)) return found;
  found.add(value);
  for (const part of Object.values(value)) objectsIn(part, found);
  return found;
}
