import type { Dialect } from '../../../../engine/contract/dialect';
import type { World } from '../../../../engine/kernel/world';
import { dialect as ensemble } from '../../../zookeeper/explain/dialect/dialect';
import { serversIn } from '../../model/servers-only';
import type { Service } from '../../model/state';
import { exceededIn } from './exceeded-limit';
import { clientExpectations, readExpectation } from './expectations';
import { facts } from './facts';
import { withProperQuotes } from './proper-quotes';
import { readRequest, requestVerbs, writeRequest } from './request-words';
import { cleanupDeadlines, isSettled } from './settled';
import { readSetup } from './setup-reader';
import { writeSetup } from './setup-writer';

const roles = Object.entries(ensemble.roles).map(([role, find]) => [
  role,
  (world: World<Service>) => find(serversIn(world)),
]);

/** What clients add to the scenario language of ZooKeeper. */
export const dialect: Dialect<Service> = {
  withProperQuotes,
  exceededIn,
  ...{ readSetup, writeSetup, readRequest, writeRequest, readExpectation, isSettled, facts },
  cleanup: { timer: 'containers', deadlines: cleanupDeadlines },
  roles: Object.fromEntries(roles),
  requests: requestVerbs,
  expectations: [...clientExpectations, ...ensemble.expectations],
  samples: { message: 'PROPOSAL', answer: 'ACK', timer: 'tick', milestone: 'leaderElected' },
};
