import { mapEntries } from '../../../engine/kernel/persistent-map';
import { slice } from '../../../engine/kernel/vector';
import { nameIn, type World } from '../../../engine/kernel/world';
import { findNode, type TxnBody } from '../../zookeeper/model/data/data-tree';
import { childPath } from '../../zookeeper/model/data/znode-path';
import type { Transaction } from '../../zookeeper/model/messages';
import type { ServerContext } from '../../zookeeper/model/state';
import { shortZxid } from '../../zookeeper/model/zxid';
import { linkAt, servingOf } from '../model/server/turn';
import { serverOf } from '../model/servers-only';
import { askerOf, type Service } from '../model/state';
import { errorIn } from '../model/tree/prepare';
import { askedBy } from './call-text';
import { lastKnown, ownerOf, tellerIn } from './overview';

// Which znodes the clients lock, watch, write and delete.

export const runningIn = ({ processes }: World<Service>): readonly ServerContext[] =>
  processes.flatMap((process) => serverOf(process) ?? []);

export interface HeldLock {
  readonly path: string;
  readonly isShared: boolean;
}

/** The ephemeral znodes through which clients hold locks. A client whose znode is gone holds none, whatever it believes. */
export function locksIn(world: World<Service>): readonly HeldLock[] {
  const tree = tellerIn(world)?.tree;
  return world.processes.flatMap((process) => {
    const { program, options, session } = lastKnown(process) ?? {};
    const holds = program?.holds;
    if (tree === undefined || (holds?.kind !== 'lock' && holds?.kind !== 'shared')) return [];
    const [path, isShared] = [`${options?.chroot}${holds.name}`, holds.kind === 'shared'];
    const lock = findNode(tree, path);
    if (lock?.ephemeralOwner === session) return { path, isShared };
    const names = [...mapEntries(lock?.children ?? null)].flatMap(([name, child]) =>
      child.ephemeralOwner === session ? name : [],
    );
    // A client can have several znodes in a queue. Its recipe calls the one that counts `own`.
    const name = names.find((each) => each === program?.variables.own) ?? names[0];
    return name === undefined ? [] : { path: childPath(path, name), isShared };
  });
}

export type Watch = Readonly<Record<'client' | 'server' | 'kind', string>>;

/** By path. A server knows only the watches of its own clients. One that lasts is in both tables. */
export function watchesIn(world: World<Service>): ReadonlyMap<string, readonly Watch[]> {
  const found = new Map<string, readonly Watch[]>();
  for (const server of runningIn(world))
    for (const table of ['data', 'children'] as const)
      for (const [path, all] of mapEntries(servingOf(server).watches[table])) {
        const watches = all.flatMap(({ link, mode }) => {
          const client = linkAt(server, link)?.stream?.client;
          if (client === undefined || (mode !== 'once' && table === 'children')) return [];
          return {
            client: nameIn(world, client),
            server: nameIn(world, server.self),
            kind: mode === 'once' ? table : mode,
          };
        });
        if (watches.length > 0) found.set(path, [...(found.get(path) ?? []), ...watches]);
      }
  return found;
}

const recentRequests = 20;

/** The paths of which a recent write has expected a version. */
export const versionedIn = (world: World<Service>): readonly string[] =>
  [...slice(world.requests, Math.max(0, world.requests.length - recentRequests))]
    .filter(({ request }) => request.words.includes('-v'))
    .map(({ request }) => askedBy(request.words))
    .filter(({ type }) => type === 'setData' || type === 'delete')
    .map(({ path }) => path);

const lastApplied = ({ stable, applied }: ServerContext, count: number): readonly Transaction[] =>
  [...slice(stable.history, Math.max(0, applied - count), applied)].reverse();

/** A multi that has failed is in the log, but writes nothing. */
const partsOf = (body: TxnBody): readonly Extract<TxnBody, { readonly path: string }>[] =>
  'parts' in body && errorIn(body) === null ? body.parts.flatMap(partsOf) : 'path' in body ? [body] : [];

/** The paths in the last transaction that a server has applied. */
export const lastWrittenIn = (server: ServerContext): readonly string[] =>
  lastApplied(server, 1).flatMap(({ body }) => partsOf(body).map(({ path }) => path));

export interface Deletion {
  readonly path: string;
  readonly cause: 'asked' | 'expired' | 'closed' | 'reaped';
  readonly client: string;
  readonly zxid: string;
}

/** Those in the last `count` transactions that a server has applied, the newest first. */
export function deletionsIn(world: World<Service>, context: ServerContext, count: number): readonly Deletion[] {
  return lastApplied(context, count).flatMap((txn) => {
    const { body, zxid, origin } = txn;
    const deleted = partsOf(body).filter(({ type }) => type === 'delete');
    if (deleted.length === 0) return [];
    const { client: asker = null, call } = askerOf(txn) ?? {};
    const isEnd = body.type === 'closeSession';
    const cause = isEnd ? (asker === null ? 'expired' : 'closed') : call === 'deleteContainer' ? 'reaped' : 'asked';
    const client = isEnd ? ownerOf(world, body.session) : nameIn(world, asker ?? origin?.server ?? context.self);
    return deleted.map(({ path }) => ({ path, cause, client, zxid: shortZxid(zxid) }));
  });
}
