import type { Timeouts } from '../../../../engine/contract/timeouts';
import type { Faults } from '../../../shared/faults/with-faults';
import { faults as ofServers } from '../../../zookeeper/explain/story/faults';
import { serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { ensemblePast } from './ensemble-past';
import { isReadOnly } from './place';

/** The servers have the same timers as without clients. The story of a client explains its session itself. */
const ofEnsemble = ofServers.timeouts as unknown as Timeouts<Service>;
const timeouts: Timeouts<Service> = {
  ...ofEnsemble,
  awaitedBy: (self, timer, world) => (self.kind === 'client' ? null : ofEnsemble.awaitedBy(self, timer, world)),
  lacks: (past) => ofServers.timeouts.lacks?.(ensemblePast(past)) ?? null,
};

export const faults: Faults<Service> = {
  // A read-only server goes on without a quorum.
  waitIn: (world) => (world.processes.some(isReadOnly) ? null : ofServers.waitIn(serversIn(world))),
  timeouts,
  explains: ofServers.explains ?? [],
  keeps: ['failed', 'unknown'],
};
