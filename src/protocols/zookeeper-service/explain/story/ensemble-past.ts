import type { Past } from '../../../../engine/contract/story';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Effect } from '../../../../engine/kernel/protocol';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { Occurrence, Step } from '../../../../engine/kernel/trace';
import { at, emptyVector, push, slice, toArray, vectorOf } from '../../../../engine/kernel/vector';
import type { Setup, World } from '../../../../engine/kernel/world';
import type { ZooKeeperMessage } from '../../../zookeeper/model/messages';
import type { ZooKeeper, ZooKeeperRequest } from '../../../zookeeper/model/state';
import { noZxid } from '../../../zookeeper/model/zxid';
import { serversIn } from '../../model/servers-only';
import type { Service, ServiceEffect, ServiceMessage } from '../../model/state';
import { plainCall, plainRequest } from '../joining/plain-requests';

/**
 * The run as the story of ZooKeeper without clients can read it. Every step keeps its number. What that story does not know
 * looks like a heartbeat or an idle timer, about which it says nothing.
 */
export const ensemblePast = oncePer((past: Past<Service>): Past<ZooKeeper> => {
  const world = ensembleWorld(past.head.world);
  return {
    ...(past as unknown as Past<ZooKeeper>),
    ...historyOf(past),
    setup: world.setup,
    head: { world, ghost: null },
    derivedWorld: (index) => ensembleWorld(worldAt(past, index)),
  };
});

export const ensembleWorld = oncePer(
  (world: World<Service>): World<ZooKeeper> => ({ ...serversIn(world), requests: requestsIn(world.requests) }),
);

/** Requests are found by their position, so one that has no plain form needs another in its place. */
const otherRequest: ZooKeeperRequest = { type: 'createSession' };
const asPlain = oncePer(plainRequest);

const requestsIn = oncePer(
  (requests: World<Service>['requests']): World<ZooKeeper>['requests'] =>
    vectorOf(
      toArray(requests).map((each) => ({ ...each, request: asPlain(each.request) ?? otherRequest })),
    ) as World<ZooKeeper>['requests'],
);

type History = Pick<Past<ZooKeeper>, 'steps' | 'interventions'>;

/** The history up to each step. The story caches by step, so a step must be translated only once. */
const histories = new WeakMap<Step<Service>, History>();

function historyOf({ steps, setup }: Past<Service>): History {
  const upTo = (length: number): History | undefined => {
    const step = at(steps, length - 1);
    return step && histories.get(step);
  };
  let known = steps.length;
  while (known > 0 && upTo(known) === undefined) known--;
  let history: History = upTo(known) ?? { steps: emptyVector(), interventions: emptyVector() };
  for (const step of slice(steps, known)) {
    const plain = plainStep(step, setup);
    const { occurrence, index } = plain;
    const done = occurrence.type === 'act' ? { at: step.at, act: occurrence.act, step: index } : null;
    const { interventions } = history;
    history = { steps: push(history.steps, plain), interventions: done ? push(interventions, done) : interventions };
    histories.set(step, history);
  }
  return history;
}

function plainStep(step: Step<Service>, { config }: Setup<Service>): Step<ZooKeeper> {
  const actor = actorOf(step);
  const isOfClient = config.clients.some(({ id }) => id === actor);
  const occurrence = isOfClient ? null : plainOccurrence(step.occurrence);
  if (occurrence !== null) return { ...step, occurrence, effects: step.effects.map(plainEffect) };
  const idle = { type: 'event', process: actor, event: { kind: 'timer', timer: 'tick' }, message: null, sentAt: null };
  return { ...step, occurrence: idle as Occurrence<ZooKeeper>, effects: [] };
}

function plainOccurrence(occurrence: Occurrence<Service>): Occurrence<ZooKeeper> | null {
  if (occurrence.type === 'lost') return { ...occurrence, content: plainMessage(occurrence.content) };
  if (occurrence.type === 'act' && occurrence.act.type === 'request') {
    const request = asPlain(occurrence.act.request);
    return request && { type: 'act', act: { ...occurrence.act, request } };
  }
  if (occurrence.type !== 'event' || occurrence.event.kind !== 'message') return occurrence as Occurrence<ZooKeeper>;
  const event = { ...occurrence.event, message: plainMessage(occurrence.event.message) };
  return { ...occurrence, event } as Occurrence<ZooKeeper>;
}

function plainEffect(effect: ServiceEffect): Effect<ZooKeeper> {
  if (effect.type === 'send') return { ...effect, message: plainMessage(effect.message) } as Effect<ZooKeeper>;
  if (effect.type === 'because' && effect.rule === 'connection-refused' && effect.facts.client === null)
    return { ...effect, rule: 'not-serving' } as Effect<ZooKeeper>;
  return effect as Effect<ZooKeeper>;
}

function plainMessage(message: ServiceMessage): ZooKeeperMessage {
  switch (message.type) {
    case 'REQUEST':
      return {
        ...message,
        origin: message.asker,
        time: 0,
        request: plainCall(message.call) ?? otherRequest,
      } as ZooKeeperMessage;
    case 'COMMITANDACTIVATE':
    case 'INFORMANDACTIVATE':
      return { type: 'COMMIT', zxid: message.zxid };
    case 'CONNECT':
    case 'SESSION':
    case 'CALL':
    case 'REPLY':
    case 'EVENT':
    case 'ISRO':
    case 'SYNC':
    case 'REVALIDATE':
      return { type: 'PING', zxid: noZxid };
    default:
      return message;
  }
}
