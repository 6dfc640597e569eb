import type { ProcessId } from '../../../../engine/kernel/ids';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import { isRead } from '../../model/broadcast/requests';
import type { ZooKeeper } from '../../model/state';
import { leaderOf } from '../ensemble';
import { writeRequest } from '../request-text';
import { nodes } from './nodes';

/** The server that takes a request: the given one, the leader, or any. Null unless it is up. */
export function serverFor(world: World<ZooKeeper>, to: ProcessId | null): ProcessId | null {
  const server = to ?? leaderOf(world) ?? world.processes.find(({ status }) => status === 'up')?.id ?? null;
  return server !== null && processOf(world, server)?.status === 'up' ? server : null;
}

export function write(world: World<ZooKeeper>, to: ProcessId | null): string | null {
  const server = serverFor(world, to);
  return server === null ? null : `${nameIn(world, server)} ${writeRequest(newZnode(world))}`;
}

/** Creates a znode with a new name: /a, /b and so on. */
export function newZnode(world: World<ZooKeeper>): Extract<ZooKeeper['request'], { readonly type: 'create' }> {
  // A write that is on its way has a name too.
  const asked = toArray(world.requests).flatMap(({ request }) => (request.type === 'create' ? [request.path] : []));
  const used = new Set([...nodes(world).map(({ path }) => path), ...asked]);
  const name =
    [...'abcdefghijklmnopqrstuvwxyz'].find((letter) => !used.has(`/${letter}`)) ?? `n${world.requests.length}`;
  return { type: 'create', path: `/${name}`, data: String(world.requests.length + 1) };
}

/** Reads the znode of the newest write. */
export function newestRead(world: World<ZooKeeper>): ZooKeeper['request'] {
  const paths = toArray(world.requests).flatMap(({ request }) =>
    isRead(request) || request.type === 'createSession' ? [] : request.path,
  );
  const path = paths.at(-1) ?? nodes(world).at(-1)?.path;
  return path === undefined ? { type: 'getChildren', path: '/' } : { type: 'getData', path };
}
