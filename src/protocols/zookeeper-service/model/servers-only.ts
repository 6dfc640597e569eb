import { oncePer } from '../../../engine/kernel/once-per';
import type { Trace } from '../../../engine/kernel/trace';
import { isRunning, type Process, type Running, type World } from '../../../engine/kernel/world';
import type { ServerContext, ZooKeeper } from '../../zookeeper/model/state';
import type { ClientContext, ClientSnapshot } from './client/state';
import type { Service } from './state';

// Everything that checks or explains the agreement can do that here too, if it does not see the clients. They come after the servers,
// so each server keeps its position.

export const serverCount = ({ setup }: Pick<World<Service>, 'setup'>): number =>
  setup.processes.length - setup.config.clients.length;

const serversOf = oncePer((setup: World<Service>['setup']) => ({
  ...setup,
  processes: setup.processes.slice(0, serverCount({ setup })),
}));

export function withoutClients(world: World<Service>): World<ZooKeeper> {
  const setup = serversOf(world.setup);
  return {
    ...world,
    setup,
    processes: world.processes.slice(0, setup.processes.length),
  } as unknown as World<ZooKeeper>;
}

/** Always the same object for one world, because ZooKeeper's story caches by world. That is too slow for every step of a run. */
export const serversIn = oncePer(withoutClients);

/** Only its last world is without clients. Earlier ones are replayed, which needs all processes. */
export const withServersOnly = (trace: Trace<Service>): Trace<ZooKeeper> =>
  ({ ...trace, head: { ...trace.head, world: serversIn(trace.head.world) } }) as unknown as Trace<ZooKeeper>;

export type RunningClient = Running<Service> & { readonly state: ClientSnapshot };

export const isRunningClient = (process: Process<Service> | undefined): process is RunningClient =>
  isRunning(process) && process.kind === 'client';

export const clientOf = (process: Process<Service> | undefined): ClientContext | null =>
  isRunningClient(process) ? process.state.context : null;

export const serverOf = (process: Process<Service> | undefined): ServerContext | null =>
  isRunning(process) && 'role' in process.state.context ? process.state.context : null;

export const clientsIn = (world: World<Service>): readonly Process<Service>[] =>
  world.processes.slice(serverCount(world));
