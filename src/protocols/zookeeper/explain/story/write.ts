import type { ProcessId } from '../../../../engine/kernel/ids';
import { toArray } from '../../../../engine/kernel/vector';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { leaderOf } from '../ensemble';
import { nodes } from './nodes';

/** Creates a znode with a new name: /a, /b and so on. */
export function write(world: World<ZooKeeper>, to: ProcessId | null): string | null {
  const server = to ?? leaderOf(world) ?? world.processes.find(({ status }) => status === 'up')?.id ?? null;
  if (server === null || processOf(world, server)?.status !== 'up') return null;
  // A write that is on its way has a name too.
  const asked = toArray(world.requests).flatMap(({ request }) => (request.type === 'create' ? [request.path] : []));
  const used = new Set([...nodes(world).map(({ path }) => path), ...asked]);
  const name =
    [...'abcdefghijklmnopqrstuvwxyz'].find((letter) => !used.has(`/${letter}`)) ?? `n${world.requests.length}`;
  return `${nameIn(world, server)} create /${name} "${world.requests.length + 1}"`;
}
