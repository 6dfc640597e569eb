import type { ProcessId } from '../../../../engine/kernel/ids';
import { positionOf, type World } from '../../../../engine/kernel/world';
import type { ClientContext } from '../../model/client/state';
import type { Service } from '../../model/state';

/** The server of a client. Without a connection, the last one that has worked. */
export const lastServerOf = ({ connection, server, hosts, worked }: ClientContext): ProcessId | null =>
  connection === null ? (hosts[worked] ?? server) : server;

export const isCut = (world: World<Service>, from: ProcessId, to: ProcessId): boolean =>
  world.links[positionOf(world, from)]?.[positionOf(world, to)]?.cut === true;
