import {
  type Interest,
  interests,
  type TreeServer,
  type Znode,
  type ZnodeChild,
  type ZnodeCopy,
  type ZnodeDetail,
  type ZnodeNote,
  type ZnodeTree,
} from '../../../engine/contract/znodes';
import { assert } from '../../../engine/kernel/assert';
import type { ProcessId } from '../../../engine/kernel/ids';
import { oncePer } from '../../../engine/kernel/once-per';
import { mapEntries, mapGet } from '../../../engine/kernel/persistent-map';
import { type DataNode, type DataTree, findNode, statOf } from '../model/data/data-tree';
import { childPath, parentPath, znodeName } from '../model/data/znode-path';
import { epochOf, hexZxid, shortZxid } from '../model/zxid';
import { differ, differingChildren } from './differing-children';

/** What a server has, and what it had a moment ago. */
export interface ServerTrees {
  readonly server: TreeServer;
  readonly own: DataTree;
  readonly earlier: DataTree;
  /** Whether it has applied less than the reference. */
  readonly isBehind: boolean;
}

export type PathInterest = readonly [path: string, interest: Interest];

/** What sessions add to a tree. */
export interface Clients {
  /** The tree lists these paths, even if no server has them. */
  readonly paths: readonly PathInterest[];
  shortName(name: string): string;
  /** `node` is null if no server has the znode, or has just had it. */
  notesOn(path: string, node: DataNode | null): readonly ZnodeNote[];
  detailOf(path: string, server: ProcessId, plain: ZnodeDetail, node: DataNode | null): ZnodeDetail;
}

/** Lays the trees of all servers over each other. `reference` is one of them. */
export function znodeTree(all: readonly ServerTrees[], reference: ServerTrees, clients: Clients): ZnodeTree {
  const ofClients = clients.paths.flatMap(withAncestors);
  const childrenOf = (path: string): readonly ZnodeChild[] => {
    const parent = findNode(reference.own, path);
    const found = new Map<string, Interest>();
    const add = (name: string, interest: Interest): void => {
      if (interests.indexOf(interest) <= interests.indexOf(found.get(name) ?? interest)) found.set(name, interest);
    };
    for (const [child, interest] of ofClients) if (parentPath(child) === path) add(znodeName(child), interest);
    for (const { own, earlier } of all) {
      const node = findNode(own, path);
      for (const name of differingChildren(node, parent)) add(name, 'difference');
      for (const name of differingChildren(node, findNode(earlier, path))) add(name, 'change');
    }
    const existing = (parent ? listedIn(parent)(path) : []).map((child) => {
      const interest = found.get(child.name);
      return interest && interest !== 'gone' ? { ...child, interest } : child;
    });
    const absent = [...found].flatMap(([name, interest]) =>
      mapGet(parent?.children ?? null, name) ? [] : listed(path, name, interest),
    );
    return absent.length === 0 ? existing : existing.concat(absent).sort(byKey);
  };
  const znodeAt = (path: string): Znode => {
    const newest = findNode(reference.own, path);
    const others = all.flatMap(({ own, earlier }) => findNode(own, path) ?? findNode(earlier, path) ?? []);
    return {
      path,
      name: path === '/' ? path : clients.shortName(znodeName(path)),
      copies: all.map((trees) => copyOf(path, trees, newest)),
      reference: copyOf(path, reference, newest),
      notes: clients.notesOn(path, newest ?? others[0] ?? null),
    };
  };
  return {
    servers: all.map(({ server }) => server),
    reference: reference.server,
    childrenOf: oncePerPath(childrenOf),
    znodeAt: oncePerPath(znodeAt),
    detailOf: (path, id) => {
      const trees = all.find(({ server }) => server.id === id);
      assert(trees !== undefined, 'the server has a copy');
      const node = findNode(trees.own, path);
      return clients.detailOf(path, id, { stat: node === null ? [] : fieldsOf(node), lists: [] }, node);
    },
  };
}

interface Listed extends ZnodeChild {
  readonly name: string;
  readonly key: string;
}

const listed = (parent: string, name: string, interest: Interest): Listed => ({
  path: childPath(parent, name),
  name,
  interest,
  key: sortKey(name),
});
const byKey = (a: Listed, b: Listed): number => (a.key < b.key ? -1 : 1);

/** A write makes a new tree for each server that it reaches, but the children of the reference are sorted only once. */
const listedIn = oncePer((parent: DataNode) =>
  oncePerPath((path): readonly Listed[] =>
    Array.from(mapEntries(parent.children), ([name]) =>
      listed(path, name, path === '/' && name === 'zookeeper' ? 'internal' : 'plain'),
    ).sort(byKey),
  ),
);

function oncePerPath<T>(compute: (path: string) => T): (path: string) => T {
  const known = new Map<string, T>();
  return (path) => {
    const value = known.get(path) ?? compute(path);
    known.set(path, value);
    return value;
  };
}

const withAncestors = ([path, interest]: PathInterest): readonly PathInterest[] =>
  path === '/' ? [] : [[path, interest], ...withAncestors([parentPath(path), interest])];

/** The ten digits of a sequential znode give its place in a queue, whatever stands before them. */
const sortKey = (name: string): string => (/\d{10}$/.test(name) ? `1${name.slice(-10)}${name}` : `0${name}`);

const isBuiltIn = (path: string): boolean => path === '/' || `${path}/`.startsWith('/zookeeper/');

function copyOf(path: string, { server, own, earlier, isBehind }: ServerTrees, newest: DataNode | null): ZnodeCopy {
  const node = findNode(own, path);
  return {
    server,
    data: node && (node.data ?? ''),
    era: node === null || isBuiltIn(path) ? 'none' : Math.max(1, epochOf(node.mzxid)),
    change: changeOf(node, findNode(earlier, path)),
    difference: differenceOf(node, newest, isBehind),
  };
}

function changeOf(own: DataNode | null, earlier: DataNode | null): ZnodeCopy['change'] {
  if (!differ(own, earlier)) return null;
  if (own === null) return 'deleted';
  return own.czxid === earlier?.czxid ? 'changed' : 'created';
}

function differenceOf(own: DataNode | null, newest: DataNode | null, isBehind: boolean): ZnodeCopy['difference'] {
  if (!differ(own, newest)) return null;
  if (!isBehind) return 'other';
  if (own === null) return 'missing';
  return newest === null ? 'undeleted' : 'older';
}

function fieldsOf(node: DataNode): ZnodeDetail['stat'] {
  const { czxid, mzxid, pzxid, ctime, mtime, ephemeralOwner, ...counts } = statOf(node);
  return [
    ...Object.entries({ czxid, mzxid, pzxid }).map(([name, zxid]) => ({
      name,
      value: shortZxid(zxid),
      ...(zxid >= 0 && { exact: hexZxid(zxid) }),
    })),
    ...Object.entries({ ctime, mtime }).map(([name, time]) => ({ name, value: `${time} ms` })),
    ...Object.entries({ ...counts, ephemeralOwner }).map(([name, value]) => ({ name, value: String(value) })),
  ];
}
