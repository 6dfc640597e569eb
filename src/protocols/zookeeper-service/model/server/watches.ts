import { mapDelete, mapEntries, mapGet, mapSet } from '../../../../engine/kernel/persistent-map';
import { type Acl, type DataTree, findNode, type TxnBody } from '../../../zookeeper/model/data/data-tree';
import { parentPath } from '../../../zookeeper/model/data/znode-path';
import type { Turn } from '../../../zookeeper/model/turn';
import { shortZxid, unsetZxid, type Zxid } from '../../../zookeeper/model/zxid';
import type { NodeEventType, Setting } from '../calls';
import { obeys } from '../rules';
import { isAllowed, permissions } from '../tree/acl';
import {
  because,
  configOf,
  count,
  emit,
  linkAt,
  oneSent,
  putLink,
  reach,
  serve,
  servingOf,
  startTimer,
  type Watch,
  type WatchTable,
} from './turn';

const watchesAt = ({ context }: Turn, table: WatchTable, path: string): readonly Watch[] =>
  mapGet(servingOf(context).watches[table], path) ?? [];

function put(turn: Turn, table: WatchTable, path: string, list: readonly Watch[]): void {
  const { watches } = servingOf(turn.context);
  const changed = list.length === 0 ? mapDelete(watches[table], path) : mapSet(watches[table], path, list);
  serve(turn, { watches: { ...watches, [table]: changed } });
}

/** A connection has at most one watch on a path in each table. In ZooKeeper 3.8.0, the newer mode replaces the older one. */
export function addWatch(turn: Turn, table: WatchTable, path: string, watch: Watch): void {
  const owner = table === 'data' ? linkAt(turn.context, watch.link) : undefined;
  if (owner?.hasWatched === false) putLink(turn, { ...owner, hasWatched: true });
  put(turn, table, path, [...watchesAt(turn, table, path).filter(({ link }) => link !== watch.link), watch]);
}

const bothTables = ['data', 'children'] as const;

export function addLasting(turn: Turn, path: string, watch: Watch): void {
  for (const table of bothTables) addWatch(turn, table, path, watch);
}

/** Removes the watches of a connection from a path, or only looks for them. Returns whether it had any. */
export function removeWatches(turn: Turn, link: string, call: Extract<Setting, { readonly of: unknown }>): boolean {
  const { type, path, of } = call;
  const isOwn = (watch: Watch): boolean => watch.link === link;
  const tables = bothTables.filter(
    (table) => (of === 'any' || of === table) && watchesAt(turn, table, path).some(isOwn),
  );
  for (const table of type === 'removeWatches' ? tables : [])
    put(
      turn,
      table,
      path,
      watchesAt(turn, table, path).filter((watch) => !isOwn(watch)),
    );
  return tables.length > 0;
}

/** Watches belong to the connection, not to the session. A client that reconnects must set them again. */
export function forgetWatches(turn: Turn, link: string): void {
  for (const table of bothTables)
    for (const [path, list] of mapEntries(servingOf(turn.context).watches[table]))
      if (list.some((watch) => watch.link === link))
        removeWatches(turn, link, { type: 'removeWatches', path, of: table });
}

interface Trigger {
  readonly event: NodeEventType;
  readonly path: string;
  readonly zxid: Zxid;
}

/** Fires the watches for one change, in ZooKeeper's order (DataTree.createNode, setData, deleteNode). */
export function triggerFor(turn: Turn, body: TxnBody, zxid: Zxid, trees: readonly [DataTree, DataTree]): void {
  const { data, children } = servingOf(turn.context).watches;
  if ((data === null && children === null) || !('path' in body) || body.type === 'setACL') return;
  const { type, path } = body;
  const tree = trees[type === 'delete' ? 0 : 1];
  const fire = (
    table: WatchTable,
    event: NodeEventType,
    at: string,
    told: readonly string[] = [],
  ): readonly string[] => {
    const links = watchersOf(turn, table, { event, path: at, zxid }).filter((link) => !told.includes(link));
    for (const link of links) notify(turn, link, { event, path: at, zxid }, findNode(tree, at)?.acl ?? null);
    return links;
  };
  const told = fire(
    'data',
    type === 'create' ? 'NodeCreated' : type === 'delete' ? 'NodeDeleted' : 'NodeDataChanged',
    path,
  );
  if (type === 'delete') fire('children', 'NodeDeleted', path, told);
  if (type !== 'setData') fire('children', 'NodeChildrenChanged', parentPath(path));
}

/** Takes the watches that fire, and returns each of their connections once (WatchManager.triggerWatch). */
function watchersOf(turn: Turn, table: WatchTable, { event, path }: Trigger): readonly string[] {
  const here = watchesAt(turn, table, path);
  const lasting = here.filter(({ mode }) => mode !== 'once');
  if (lasting.length < here.length) put(turn, table, path, lasting);
  // A recursive watch reports the child itself instead.
  if (event === 'NodeChildrenChanged') return here.flatMap(({ link, mode }) => (mode === 'recursive' ? [] : link));
  const found = [...here];
  for (let above = path; above !== '/';) {
    above = parentPath(above);
    found.push(...watchesAt(turn, table, above).filter(({ mode }) => mode === 'recursive'));
  }
  return [...new Set(found.map(({ link }) => link))];
}

/** How late an event is without the rule `event-before-reply`, in milliseconds. */
const lateness = 50;

function notify(turn: Turn, key: string, { event, path, zxid }: Trigger, acl: Acl | null): void {
  const link = linkAt(turn.context, key);
  if (link?.stream == null) return;
  const { client, connection } = link.stream;
  // An event tells that a path exists, so it needs the permission to read. The watch is used up anyway.
  if (acl !== null && !isAllowed(configOf(turn.context), link.ids, acl, permissions.r))
    return because(turn, 'watch-not-allowed', { client, path });
  reach(turn, 'watchFired', { client, event, path, zxid: shortZxid(zxid) });
  count(turn, link, oneSent);
  const effect = { type: 'send', to: client, connection, message: { type: 'EVENT', event, path, zxid } } as const;
  // The stream keeps this order, so the client has the event before any reply that contains the change.
  if (obeys(turn.context, 'event-before-reply')) return emit(turn, effect);
  serve(turn, { lateEvents: [...servingOf(turn.context).lateEvents, effect] });
  startTimer(turn, 'lateEvents', lateness);
}

export function sendLateEvents(turn: Turn): void {
  for (const effect of servingOf(turn.context).lateEvents) emit(turn, effect);
  serve(turn, { lateEvents: [] });
}

/**
 * A client has reconnected. Its watches fire at once if their znode has changed since the last zxid that it saw (DataTree.setWatches).
 * A znode that was created and deleted in between leaves no trace, and lasting watches learn nothing.
 */
export function setWatches(turn: Turn, link: string, { since, paths }: Extract<Setting, { type: 'setWatches' }>): void {
  const watchOrFire = (table: WatchTable, path: string, event: NodeEventType | null): void => {
    if (event === null) return addWatch(turn, table, path, { link, mode: 'once' });
    because(turn, 'watch-missed-change', { path, lastZxid: shortZxid(since) });
    notify(turn, link, { event, path, zxid: unsetZxid }, null);
  };
  const changed = (path: string, field: 'mzxid' | 'pzxid', event: NodeEventType): NodeEventType | null => {
    const node = findNode(turn.context.tree, path);
    return node === null ? 'NodeDeleted' : node[field] > since ? event : null;
  };
  for (const path of paths.data) watchOrFire('data', path, changed(path, 'mzxid', 'NodeDataChanged'));
  for (const path of paths.exists) watchOrFire('data', path, findNode(turn.context.tree, path) && 'NodeCreated');
  for (const path of paths.children) watchOrFire('children', path, changed(path, 'pzxid', 'NodeChildrenChanged'));
  for (const mode of ['persistent', 'recursive'] as const)
    for (const path of paths[mode]) addLasting(turn, path, { link, mode });
}
