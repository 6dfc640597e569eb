import { mapDelete, mapEntries, mapGet, mapSet } from '../../../../engine/kernel/persistent-map';
import { know } from '../../../shared/turn';
import { parentPath } from '../../../zookeeper/model/data/znode-path';
import type { Zxid } from '../../../zookeeper/model/zxid';
import { type Answer, type Call, type NodeEventType, type WatchKind, watchKinds } from '../calls';
import type { ClientContext, ClientEvent, ClientTurn } from './state';

export const noWatches: ClientContext['watches'] = {
  data: null,
  exists: null,
  children: null,
  persistent: null,
  recursive: null,
};

const has = ({ context }: ClientTurn, kind: WatchKind, path: string): boolean =>
  mapGet(context.watches[kind], path) !== undefined;

/** Removes a path from some tables, and returns those that had it. */
function take(turn: ClientTurn, kinds: readonly WatchKind[], path: string): readonly WatchKind[] {
  const found = kinds.filter((kind) => has(turn, kind, path));
  for (const kind of found)
    know(turn, { watches: { ...turn.context.watches, [kind]: mapDelete(turn.context.watches[kind], path) } });
  return found;
}

/** A client keeps a watch only once the reply has come (ZooKeeper.WatchRegistration). */
export function keepWatch(turn: ClientTurn, call: Call, { error }: Answer, zxid: Zxid): void {
  const kind = kindOf(call, error);
  if (kind === null || !('path' in call) || has(turn, kind, call.path)) return;
  const { watches } = turn.context;
  know(turn, { watches: { ...watches, [kind]: mapSet(watches[kind], call.path, zxid) } });
}

function kindOf(call: Call, error: Answer['error']): WatchKind | null {
  if (call.type === 'addWatch') return error === null ? call.mode : null;
  if (!('watch' in call) || !call.watch) return null;
  if (error !== null) return error === 'NONODE' && call.type === 'exists' ? 'exists' : null;
  return call.type === 'getChildren' ? 'children' : 'data';
}

const usedUpBy: Readonly<Record<NodeEventType, readonly WatchKind[]>> = {
  ...{ NodeCreated: ['data', 'exists'], NodeDataChanged: ['data', 'exists'] },
  ...{ NodeChildrenChanged: ['children'], NodeDeleted: ['data', 'exists', 'children'] },
};

/** Takes the watches that an event uses up. Returns whether any watch is about it (ZKWatchManager.materialize). */
export function materialize(turn: ClientTurn, event: NodeEventType, path: string): boolean {
  const isBelowRecursive = (at: string): boolean =>
    has(turn, 'recursive', at) || (at !== '/' && isBelowRecursive(parentPath(at)));
  return take(turn, usedUpBy[event], path).length > 0 || has(turn, 'persistent', path) || isBelowRecursive(path);
}

const removedBy = { data: ['data', 'exists'], children: ['children'], any: watchKinds } as const;
const removal = {
  data: 'Data',
  exists: 'Data',
  children: 'Child',
  persistent: 'Persistent',
  recursive: 'Persistent',
} as const;

/** Removes watches, and returns the events that tell the watcher. */
export const dropWatches = (
  turn: ClientTurn,
  path: string,
  of: keyof typeof removedBy,
): readonly ClientEvent['type'][] => [
  ...new Set(take(turn, removedBy[of], path).map((kind) => `${removal[kind]}WatchRemoved` as const)),
];

export const watchedPaths = ({ watches }: ClientContext, kind: WatchKind): readonly string[] =>
  Array.from(mapEntries(watches[kind]), ([path]) => path);

/** The call that sets all watches on a new connection. Null if there are none. */
export function watchesAgain(context: ClientContext): Call | null {
  const of = (kind: WatchKind): readonly string[] => watchedPaths(context, kind);
  const paths = {
    data: of('data'),
    exists: of('exists'),
    children: of('children'),
    persistent: of('persistent'),
    recursive: of('recursive'),
  };
  return watchKinds.some((kind) => paths[kind].length > 0)
    ? { type: 'setWatches', since: context.lastZxid, paths }
    : null;
}
