import type { WriteRequest } from '../../model/data/data-tree';
import {
  applyTxn,
  type DataTree,
  emptyTree,
  findNode,
  nodes,
  type Stat,
  statOf,
  type TxnBody,
} from '../../model/data/data-tree';
import { pathProblem } from '../../model/data/znode-path';
import { type Zxid, zxidOf } from '../../model/zxid';
import { create, remove, setData } from './data-tree-script';
import { type Server, serve } from './data-tree-server';
import { outside, type Row, withClients } from './report';
import { vector } from './vectors';

const begin: Server = { tree: emptyTree, zxid: zxidOf(1, 0), log: [] };

function serveAll(
  requests: readonly WriteRequest[],
  from: Server = begin,
): { readonly server: Server; readonly errs: readonly string[] } {
  const errs: string[] = [];
  let server = from;
  for (const request of requests) {
    const [after, { err }] = serve(server, request);
    errs.push(err);
    server = after;
  }
  return { server, errs };
}

const lastBody = (requests: readonly WriteRequest[], from?: Server): TxnBody | undefined =>
  serveAll(requests, from).server.log.at(-1)?.body;

function withVersion(version: number): Server {
  const { server } = serveAll([create('/foo')]);
  return { ...server, tree: applied(server.tree, server.zxid, { type: 'setData', path: '/foo', data: '', version }) };
}

const applied = (tree: DataTree, zxid: Zxid, body: TxnBody): DataTree => applyTxn(tree, { zxid, time: 0, body });

function statAt(tree: DataTree, path: string): Stat {
  const node = findNode(tree, path);
  if (node === null) throw new Error(`no znode ${path}`);
  return statOf(node);
}

const error = (code: string) => ({ type: 'error', error: code });
const set = (version: number) => ({ type: 'setData', path: '/foo', data: 'x', version });

function descendants({ tree }: Server, path: string): number {
  return Array.from(nodes(tree)).filter(
    (node) => node.path !== '/' && node.path.startsWith(path === '/' ? '/' : `${path}/`),
  ).length;
}

export const refusedPaths = [
  '',
  '//',
  '///',
  '/./',
  '/foo/.',
  '/../',
  '/foo/../',
  '/foo/./',
  '/foo/..',
  '/\u0001foo',
  '/foo/bar/',
  '/foo//bar',
  'foo',
];
const refusedSequences = ['/a//', '/a/./', '/a/../'];
const acceptedSequences = ['/a/', '/a/.', '/a/..'];

/** The cversion of a parent after five creations and three deletions, and after another deletion. */
function fiveCreations(): readonly number[] {
  const children = [1, 2, 3, 4, 5].map((n) => create(`/p/${n}`));
  const { server } = serveAll([create('/p'), ...children, remove('/p/1'), remove('/p/2'), remove('/p/3')]);
  const { server: after } = serveAll([remove('/p/4')], server);
  return [server, after].map(({ tree }) => statAt(tree, '/p').cversion);
}

/** Applies creates in the wrong order, with old values of parentCversion. */
function unorderedCreates(): readonly unknown[] {
  const first = applied(emptyTree, zxidOf(1, 7), { type: 'create', path: '/test', data: '', parentCversion: 1 });
  const second = applied(first, zxidOf(1, 5), { type: 'create', path: '/test1', data: '', parentCversion: 0 });
  return [first, second].map(({ root: { cversion, pzxid } }) => ({ cversion, pzxid }));
}

function raisedByReplay(): readonly number[] {
  const { server } = serveAll([create('/test'), create('/test/child')]);
  const before = findNode(server.tree, '/test');
  const replayed: TxnBody = {
    type: 'create',
    path: '/test/child',
    data: '',
    parentCversion: (before?.cversion ?? 0) + 1,
  };
  const after = findNode(applied(server.tree, zxidOf(1, 3), replayed), '/test');
  return [(after?.cversion ?? 0) - (before?.cversion ?? 0), (after?.pzxid ?? 0) - (before?.pzxid ?? 0)];
}

function statsOfGrowingParent(): readonly unknown[] {
  let { server } = serveAll([create('/foo')]);
  const stats: unknown[] = [];
  for (let i = 0; i < 10; i++) {
    ({ server } = serveAll([create(`/foo/bar${i}`)], server));
    const { czxid, pzxid, cversion, numChildren } = statAt(server.tree, '/foo');
    stats.push([pzxid - czxid, cversion, numChildren]);
  }
  return stats;
}

const counters = (path: string) => {
  const { version, cversion, aversion, numChildren } = statAt(emptyTree, path);
  return { version, cversion, aversion, numChildren };
};

const numbered = serveAll([create('/a'), create('/a/n'), create('/a/n/1'), create('/a/n/2'), create('/a/n/3')]).server;

/** Expectations from ZooKeeper's own unit tests of DataTree and PrepRequestProcessor. */
export const treeVectors: readonly Row[] = [
  outside('E01', 'a request that cannot be read', 'about bytes on the wire'),
  vector('E02', 'setData on the empty path', error('BADARGUMENTS'), () => lastBody([setData('', 'x')])),
  outside('E04', 'a failed multi leaves no change behind', withClients('multi')),
  vector('E05', 'version 0, expected 0', set(1), () => lastBody([create('/foo'), setData('/foo', 'x', 0)])),
  vector('E07', 'the smallest version, expected the same', set(-2147483647), () =>
    lastBody([setData('/foo', 'x', -2147483648)], withVersion(-2147483648)),
  ),
  vector('E08', 'version -2, expected the same: never -1', set(0), () =>
    lastBody([setData('/foo', 'x', -2)], withVersion(-2)),
  ),
  vector('E10', 'version 0, expected 1', error('BADVERSION'), () =>
    lastBody([create('/foo'), setData('/foo', 'x', 1)]),
  ),
  outside('E11', 'closing a session deletes its znodes', withClients('ephemeral znodes')),
  outside('E13', 'a child watch on the root', withClients('watches')),
  vector(
    'E14',
    'cversion and pzxid of the root never move backwards',
    [
      { cversion: 1, pzxid: zxidOf(1, 7) },
      { cversion: 1, pzxid: zxidOf(1, 7) },
    ],
    unorderedCreates,
  ),
  vector('E16', 'numbers of descendants', [4, 3, 0, 8], () =>
    ['/a', '/a/n', '/a/n/1', '/'].map((path) => descendants(numbered, path)),
  ),
  vector('E17', 'a replayed create raises cversion and pzxid by one', [1, 1], raisedByReplay),
  outside('E19', '105 sequential creates', withClients('sequential names')),
  vector(
    'E20',
    'delete a parent before and after its child',
    ['OK', 'OK', 'NOTEMPTY', 'OK', 'OK'],
    () =>
      serveAll([
        create('/parent'),
        create('/parent/child'),
        remove('/parent'),
        remove('/parent/child'),
        remove('/parent'),
      ]).errs,
  ),
  vector('E22', 'create a path twice', ['OK', 'NODEEXISTS'], () => serveAll([create('/a'), create('/a')]).errs),
  vector(
    'E23',
    'paths that a client refuses, and prefixes of sequential names that it does not',
    { refused: [...refusedPaths, ...refusedSequences], accepted: acceptedSequences },
    () => ({
      refused: [
        ...refusedPaths.filter((path) => pathProblem(path) !== null),
        ...refusedSequences.filter((path) => pathProblem(`${path}1`) !== null),
      ],
      accepted: acceptedSequences.filter((path) => pathProblem(`${path}1`) === null),
    }),
  ),
  ...['E25', 'E26', 'E28', 'E29'].map((id) => outside(id, 'lifetimes of TTL znodes', withClients('TTL znodes'))),
  outside('E31', 'a container goes with its last child', withClients('containers')),
  ...['E32', 'E34', 'E35', 'E37', 'E38'].map((id) => outside(id, 'owners as numbers', withClients('ephemeral znodes'))),
  outside('E40', 'Stat of a parent and its ephemeral child', withClients('ephemeral znodes')),
  vector(
    'E41',
    'pzxid, cversion and numChildren of a parent that gets ten children',
    Array.from({ length: 10 }, (_, i) => [i + 1, i + 1, i + 1]),
    statsOfGrowingParent,
  ),
  vector('E43', 'cversion that a client sees: creations and deletions', [8, 9], fiveCreations),
  vector(
    'E44',
    'counters of a new tree',
    [
      { version: 0, cversion: -1, aversion: 0, numChildren: 1 },
      { version: 0, cversion: -2, aversion: 0, numChildren: 2 },
      { version: 0, cversion: 0, aversion: -1, numChildren: 0 },
    ],
    () => ['/', '/zookeeper', '/zookeeper/config'].map(counters),
  ),
];
