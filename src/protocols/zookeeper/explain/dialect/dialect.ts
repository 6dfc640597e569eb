import type { Dialect } from '../../../../engine/contract/dialect';
import type { ZooKeeper } from '../../model/state';
import { isLeaving, leaderOf, placeOf } from '../ensemble';
import { writeRequest } from '../request-text';
import { expectationForms, readExpectation } from './expectations';
import { facts } from './facts';
import { readRequest, requestVerbs } from './request-words';
import { isSettled } from './settled';
import { readSetup } from './setup-reader';
import { writeSetup } from './setup-writer';

/** What ZooKeeper adds to the scenario language. */
export const dialect: Dialect<ZooKeeper> = {
  isSettled,
  roles: {
    leader: leaderOf,
    follower: ({ processes }) =>
      processes.find((server) => placeOf(server)?.state === 'FOLLOWING' && !isLeaving(server))?.id ?? null,
  },
  readSetup,
  writeSetup,
  readRequest,
  writeRequest,
  requests: requestVerbs,
  samples: { message: 'PROPOSAL', answer: 'ACK', timer: 'tick', milestone: 'leaderElected' },
  readExpectation,
  expectations: expectationForms,
  facts,
};
