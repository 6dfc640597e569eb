import type { ZnodeNote, Znodes } from '../../../engine/contract/znodes';
import type { Facts } from '../../../engine/kernel/protocol';
import type { Sentence } from '../../../engine/kernel/sentence';
import { processOf, type World } from '../../../engine/kernel/world';
import type { Clients, PathInterest } from '../../zookeeper/explain/znode-tree';
import { checkPath, errorIn, treeWith } from '../../zookeeper/explain/znodes';
import { type DataNode, findNode } from '../../zookeeper/model/data/data-tree';
import { childPath } from '../../zookeeper/model/data/znode-path';
import type { ServerContext } from '../../zookeeper/model/state';
import { servingOf } from '../model/server/turn';
import { serverOf, serversIn } from '../model/servers-only';
import { dataWords } from '../model/shell/commands';
import type { Service } from '../model/state';
import { aclText, permsText } from '../model/tree/acl';
import { lastKnown, ownerOf, tellerIn, withoutZeros } from './overview';
import {
  type Deletion,
  deletionsIn,
  type HeldLock,
  lastWrittenIn,
  locksIn,
  runningIn,
  versionedIn,
  type Watch,
  watchesIn,
} from './znode-uses';

/** ZooKeeper's tree with owners, locks, permissions and watches, and why znodes have disappeared. */
export const znodes: Znodes<Service> = {
  treeOf: ({ world, before }) =>
    treeWith(
      { world: serversIn(world), before: serversIn(before) },
      [
        world.requests,
        ...runningIn(world).flatMap((server) => [servingOf(server).watches, server.applied]),
        ...world.processes.map((process) => lastKnown(process)?.program?.holds),
      ],
      () => clientsOf(world),
    ),
  checkPath,
  requestFor: ({ verb, path, data }) => ({ words: verb === 'delete' ? [verb, path] : dataWords(verb, path, data) }),
  errorIn,
};

const say = (id: string, values: Facts = {}): Sentence => ({ id: `zookeeper.service.panel.${id}`, values });

/** A deleted znode keeps its row for this many transactions, and its line in the details for that many. */
const keptFor = { row: 4, details: 100 } as const;

function clientsOf(world: World<Service>): Clients {
  const teller = tellerIn(world);
  const watches = watchesIn(world);
  const locks = locksIn(world);
  const versioned = versionedIn(world);
  const deletions = teller
    ? deletionsIn(world, teller, keptFor.row).filter(({ path }) => findNode(teller.tree, path) === null)
    : [];
  return {
    paths: [
      ...locks.map(({ path }): PathInterest => [path, 'lock']),
      ...(teller ? lastWrittenIn(teller) : []).map((path): PathInterest => [path, 'lastWrite']),
      ...Array.from(watches.keys(), (path): PathInterest => [path, 'watch']),
      ...deletions.map(({ path }): PathInterest => [path, 'gone']),
    ],
    shortName: withoutZeros,
    notesOn: (path, node) => {
      const deletion = deletions.find((each) => each.path === path);
      const living = deletion ? null : node;
      return [
        deletion && deletionNote(deletion),
        living && lifeNote(living, world),
        ...locks.filter((lock) => lock.path === path).map(lockNote),
        living && versioned.includes(path) ? note('version', 'version', { version: living.version }) : null,
        living && aclNote(living),
        watchNote(watches.get(path) ?? []),
      ].flatMap((each) => each ?? []);
    },
    detailOf: (path, id, { stat }, node) => ({
      stat: node === null ? stat : [...stat, { name: 'ACL', value: aclText(node.acl) }],
      lists: [
        {
          title: say('znodes.watches'),
          lines: (watches.get(path) ?? []).map(({ kind, ...who }) => [say('znodes.watch', who), say(`watch.${kind}`)]),
        },
        {
          title: say('znodes.deleted'),
          lines: deletedBelow(path, serverOf(processOf(world, id)), world).map((line) => [line]),
        },
      ],
    }),
  };
}

const note = (kind: ZnodeNote['kind'], id: string, values: Facts = {}): ZnodeNote => ({
  kind,
  long: say(`znodes.${id}`, values),
  short: say(`znodes.${id}.short`, values),
});

const lockNote = ({ isShared }: HeldLock): ZnodeNote => note('lock', isShared ? 'shared' : 'held');

const deletionNote = ({ cause, client }: Deletion): ZnodeNote => ({
  kind: 'deletion',
  long: say(`znodes.gone.${cause === 'expired' || cause === 'closed' ? 'session' : cause}`, { client }),
  short: say('znodes.gone.short'),
});

function lifeNote({ ephemeralOwner, cleanup }: DataNode, world: World<Service>): ZnodeNote | null {
  if (ephemeralOwner !== 0) return note('life', 'ephemeral', { client: ownerOf(world, ephemeralOwner) });
  if (typeof cleanup === 'number') return note('life', 'ttl', { ms: cleanup });
  return cleanup === 'container' ? note('life', 'container') : null;
}

/** A row has no room for the hash of a password. */
function aclNote({ acl }: DataNode): ZnodeNote | null {
  const rights = acl
    .map(({ scheme, id, perms }) => `${scheme}:${scheme === 'digest' ? id.split(':')[0] : id}:${permsText(perms)}`)
    .join(',');
  return rights === 'world:anyone:cdrwa' ? null : note('acl', 'acl', { rights });
}

const mostNames = 4;

function watchNote(watches: readonly Watch[]): ZnodeNote | null {
  const clients = [...new Set(watches.map(({ client }) => client))].sort();
  const count = clients.length;
  if (count === 0) return null;
  return count > mostNames
    ? note('watch', 'manyWatchers', { count })
    : note('watch', 'watchers', { names: clients.join(' '), count });
}

const deletedBelow = (top: string, server: ServerContext | null, world: World<Service>): readonly Sentence[] =>
  (server ? deletionsIn(world, server, keptFor.details) : [])
    .filter(({ path }) => `${path}/`.startsWith(childPath(top, '')))
    .map(({ cause, client, path, zxid }) => say(`znodes.deleted.${cause}`, { client, path: withoutZeros(path), zxid }));
