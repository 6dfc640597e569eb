import type { CrashPoint, CrashTable, Progress } from '../../../engine/contract/crash-point';
import type { InFlight } from '../../../engine/kernel/agenda';
import { processOf } from '../../../engine/kernel/world';
import { crashTable as ensemble } from '../../zookeeper/explain/crash-points';
import type { ZooKeeper } from '../../zookeeper/model/state';
import { serversIn } from '../model/servers-only';
import type { Service } from '../model/state';

const ofServers = (progress: Omit<Progress<Service>, 'victim'>): Progress<ZooKeeper> =>
  ({
    ...progress,
    first: serversIn(progress.first),
    world: serversIn(progress.world),
  }) as unknown as Progress<ZooKeeper>;

const amongServers = ({ headlineValues: _, victim, ...point }: CrashPoint<ZooKeeper>): CrashPoint<Service> => ({
  ...point,
  ...(victim && { victim: (progress) => victim(ofServers(progress)) }),
  when: (progress) => point.when(ofServers(progress)),
  delays: (packet, progress) => point.delays?.(packet as unknown as InFlight<ZooKeeper>, ofServers(progress)) === true,
  sameAs: (world) => point.sameAs?.(serversIn(world)) ?? null,
  isCertainIn: (world) => point.isCertainIn?.(serversIn(world)) === true,
  nameIn: (world) => point.nameIn?.(serversIn(world)) ?? null,
});

/** ZooKeeper's points, which must not see the clients. */
export const crashTable: CrashTable<Service> = {
  request: ensemble.request,
  points: ensemble.points.map(amongServers),
  followers: { role: 'follower', points: ensemble.followers?.points.map(amongServers) ?? [] },
  stateOf({ id }, progress, fate) {
    const server = processOf(serversIn(progress.world), id);
    return server === undefined ? null : ensemble.stateOf(server, ofServers(progress), fate);
  },
  retryWithinMs: (config) => ensemble.retryWithinMs?.(config) ?? 0,
};
