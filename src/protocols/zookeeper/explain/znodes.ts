import type { Znodes, ZnodeTree } from '../../../engine/contract/znodes';
import { oncePer } from '../../../engine/kernel/once-per';
import type { Sentence } from '../../../engine/kernel/sentence';
import { isRunning, nameIn, processOf, type Setup, type World } from '../../../engine/kernel/world';
import type { DataTree } from '../model/data/data-tree';
import { pathProblem } from '../model/data/znode-path';
import type { ZooKeeper, ZooKeeperResult } from '../model/state';
import { lastZxidOfServer, leaderOf, type Server, treeOf } from './ensemble';
import { type Clients, type ServerTrees, znodeTree } from './znode-tree';

const noClients: Clients = {
  paths: [],
  shortName: (name) => name,
  notesOn: () => [],
  detailOf: (_path, _server, detail) => detail,
};

const anyVersion = -1;

export const znodes: Znodes<ZooKeeper> = {
  treeOf: (worlds) => treeWith(worlds, [], () => noClients),
  checkPath,
  requestFor({ verb, path, data }) {
    if (verb === 'create') return { type: 'create', path, data };
    if (verb === 'set') return { type: 'setData', path, data, version: anyVersion };
    return { type: 'delete', path, version: anyVersion };
  },
  errorIn,
};

export function checkPath(path: string): Sentence | null {
  const problem = pathProblem(path);
  return problem && { id: 'znodes.edit.badPath', values: { path, kind: problem.kind, position: problem.at + 1 } };
}

/** The subclasses of KeeperException with which a server refuses a write. */
const exceptions: readonly string[] = [
  'BadArguments',
  'NoAuth',
  'NoChildrenForEphemerals',
  'NodeExists',
  'NoNode',
  'NotEmpty',
  'NotReadOnly',
  'QuotaExceeded',
];

export function errorIn({ error }: Pick<ZooKeeperResult, 'error'>): string | null {
  return exceptions.find((name) => name.toUpperCase() === error) ?? error;
}

/** The leader, or else the server that has applied the most. Running servers come first. */
function referenceIn(world: World<ZooKeeper>): Server {
  const leader = leaderOf(world);
  const running: readonly Server[] = world.processes.filter(isRunning);
  return (
    running.find(({ id }) => id === leader) ??
    (running.length > 0 ? running : world.processes).reduce((best, each) =>
      lastZxidOfServer(each) > lastZxidOfServer(best) ? each : best,
    )
  );
}

/** Loading replays the whole log, so it happens once for each stopped server. */
const loadedIn = oncePer((setup: Setup<ZooKeeper>) => oncePer((server: Server) => treeOf(server, setup)));
const dataOf = (server: Server, setup: Setup<ZooKeeper>): DataTree => loadedIn(setup)(server);

const known = new WeakMap<DataTree, { readonly sources: readonly unknown[]; readonly tree: ZnodeTree }>();

/** The tree with what clients add to it. It is made anew only if a copy or one of `clientSources` has changed. */
export function treeWith(
  { world, before }: { readonly world: World<ZooKeeper>; readonly before: World<ZooKeeper> },
  clientSources: readonly unknown[],
  clients: () => Clients,
): ZnodeTree {
  const newest = referenceIn(world);
  const treesOf = (server: Server): ServerTrees => ({
    server: { id: server.id, name: nameIn(world, server.id), isDown: !isRunning(server) },
    own: dataOf(server, world.setup),
    // A disk can be ahead of the memory, but a crash changes no znode.
    earlier: dataOf(isRunning(server) ? (processOf(before, server.id) ?? server) : server, world.setup),
    isBehind: lastZxidOfServer(server) < lastZxidOfServer(newest),
  });
  const reference = treesOf(newest);
  const all = world.processes.map((server) => (server === newest ? reference : treesOf(server)));
  const sources = [
    newest.id,
    ...all.flatMap(({ server, own, earlier, isBehind }) => [
      server.id,
      server.name,
      server.isDown,
      own,
      earlier,
      isBehind,
    ]),
    ...clientSources,
  ];
  const last = known.get(reference.own);
  if (last?.sources.length === sources.length && last.sources.every((each, i) => each === sources[i])) return last.tree;
  const tree = znodeTree(all, reference, clients());
  known.set(reference.own, { sources, tree });
  return tree;
}
