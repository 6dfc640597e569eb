import type { Answers } from '../../../engine/contract/answers';
import { begin } from '../../../engine/kernel/run';
import { answers as plain } from '../../zookeeper/explain/answers';
import { ask } from '../../zookeeper/explain/answers/ask';
import { service } from '../model/protocol';
import { serversIn } from '../model/servers-only';
import type { Service } from '../model/state';

export const answers: Answers<Service> = {
  noFacts: plain.noFacts,
  refusals: plain.refusals,
  ask: (world) => ask(world, serversIn),
  impossible: (setup) => plain.impossible(serversIn(begin(service, setup).head.world).setup),
};
