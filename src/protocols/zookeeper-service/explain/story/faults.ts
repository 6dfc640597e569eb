import type { Faults } from '../../../shared/faults/with-faults';
import { faults as ofServers } from '../../../zookeeper/explain/story/faults';
import { serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { isReadOnly } from './place';

export const faults: Faults<Service> = {
  // A read-only server goes on without a quorum.
  waitIn: (world) => (world.processes.some(isReadOnly) ? null : ofServers.waitIn(serversIn(world))),
  explains: ofServers.explains ?? [],
  keeps: ['failed', 'unknown'],
};
