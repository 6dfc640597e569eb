import type { Protocol } from '../../../kernel/protocol';
import { type Chart, chartEvent, start, step } from '../../shared/machine';
import { zookeeper } from '../../zookeeper/model/protocol';
import { clientChart } from './client/machine';
import { auditor } from './invariants';
import { serviceRules } from './rules';
import { serverChart } from './server/machine';
import { type Service, type ServiceEffect, serviceMilestones } from './state';
import { firstStable } from './tree/first-tree';

const chartFor = (isClient: boolean) =>
  (isClient ? clientChart : serverChart) as unknown as Chart<unknown, ServiceEffect>;

const ports = (['election', 'client'] as const).map((channel) => ({ type: 'listen', channel, open: true }) as const);

/** Apache ZooKeeper as its clients see it: the agreement, with sessions, watches and the Java client. */
export const service: Protocol<Service> = {
  id: 'zookeeper-service',
  channels: { ...zookeeper.channels, client: 'stream' },
  rules: [...zookeeper.rules, ...serviceRules],
  milestones: [...zookeeper.milestones, ...serviceMilestones],
  auditor,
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
  emptyStable: firstStable,
};
