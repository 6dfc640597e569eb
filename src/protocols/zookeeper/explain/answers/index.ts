import type { Answers } from '../../../../engine/contract/answers';
import type { ZooKeeper } from '../../model/state';
import { ask, noFacts } from './ask';
import { impossible } from './impossible';

export const answers: Answers<ZooKeeper> = {
  ask: (world) => ask(world, (servers) => servers),
  noFacts,
  impossible,
  refusals: [
    'zookeeper.scenario.ascending',
    'zookeeper.scenario.epochOfLog',
    'zookeeper.scenario.acceptedBelowCurrent',
  ],
};
