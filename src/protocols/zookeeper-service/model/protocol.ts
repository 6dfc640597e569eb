import type { Protocol } from '../../../engine/kernel/protocol';
import { earlierOf } from '../../shared/earlier';
import { type Chart, chartEvent, start, step } from '../../shared/machine';
import { countsAfterEveryEvent, votesWhileWriting } from '../../zookeeper/model/earlier-behaviours';
import { zookeeper } from '../../zookeeper/model/protocol';
import { clientChart } from './client/machine';
import { auditor } from './invariants';
import { serviceRules } from './rules';
import { chartWith, functions, serverChart } from './server/machine';
import { type Service, type ServiceEffect, serviceMilestones } from './state';
import { firstStable } from './tree/first-tree';

const ports = (['election', 'client'] as const).map((channel) => ({ type: 'listen', channel, open: true }) as const);

function machinesOf(ofServers: typeof serverChart): Pick<Protocol<Service>, 'boot' | 'step'> {
  const chartFor = (isClient: boolean) =>
    (isClient ? clientChart : ofServers) as unknown as Chart<unknown, ServiceEffect>;
  return {
    boot(input, now) {
      const isClient = input.kind === 'client';
      const [place, effects] = start(chartFor(isClient), { ...input, now: (now ?? 0) / 1000 });
      return [place as Service['state'], isClient ? effects : [...ports, ...effects]];
    },
    step(state, event, now) {
      const timed = Object.assign(chartEvent(event), { now: (now ?? 0) / 1000 });
      const [place, effects] = step(chartFor('options' in state.context), state, timed);
      return [place as Service['state'], effects];
    },
  };
}

/** Apache ZooKeeper as its clients see it: the agreement, with sessions, watches and the Java client. */
export const service: Protocol<Service> = {
  id: 'zookeeper-service',
  channels: { ...zookeeper.channels, client: 'stream' },
  rules: [...zookeeper.rules, ...serviceRules],
  milestones: [...zookeeper.milestones, ...serviceMilestones],
  workTimers: ['callback', 'snapshot'],
  auditor,
  ...machinesOf(serverChart),
  emptyStable: firstStable,
  // Revision 1 had no service, so its behaviours do not apply.
  earlier: earlierOf<Service, typeof functions>([votesWhileWriting, countsAfterEveryEvent], (changed) =>
    machinesOf(chartWith(changed(functions))),
  ),
};
