import type { Dialect } from '../../../../kernel/dialect';
import type { ZooKeeper } from '../../model/state';
import { writeRequest } from '../request-text';
import { expectationForms, readExpectation } from './expectations';
import { facts } from './facts';
import { playing } from './playing';
import { readRequest, requestVerbs } from './request-words';
import { readSetup } from './setup-reader';
import { writeSetup } from './setup-writer';

/** What ZooKeeper adds to the scenario language. */
export const dialect: Dialect<ZooKeeper> = {
  ...playing,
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
