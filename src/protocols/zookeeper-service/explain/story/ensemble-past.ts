import type { Past } from '../../../../engine/contract/story';
import type { ProcessId } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import { oncePer } from '../../../../engine/kernel/once-per';
import type { Effect } from '../../../../engine/kernel/protocol';
import { actorOf, worldAt } from '../../../../engine/kernel/run';
import type { Occurrence, Step } from '../../../../engine/kernel/trace';
import { at, emptyVector, push, slice, toArray, vectorOf } from '../../../../engine/kernel/vector';
import type { World } from '../../../../engine/kernel/world';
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

function historyOf(past: Past<Service>): History {
  const { steps } = past;
  const upTo = (length: number): History | undefined => {
    const step = at(steps, length - 1);
    return step && histories.get(step);
  };
  let known = steps.length;
  while (known > 0 && upTo(known) === undefined) known--;
  let history: History = upTo(known) ?? { steps: emptyVector(), interventions: emptyVector() };
  for (const step of slice(steps, known)) {
    const plain = plainStep(step, past);
    const { occurrence, index } = plain;
    const done = occurrence.type === 'act' ? { at: step.at, act: occurrence.act, step: index } : null;
    const { interventions } = history;
    history = { steps: push(history.steps, plain), interventions: done ? push(interventions, done) : interventions };
    histories.set(step, history);
  }
  return history;
}

/** The world of the servers has no clients and no links to them, so no step that is left may name one. */
function plainStep(step: Step<Service>, past: Past<Service>): Step<ZooKeeper> {
  const isClient = (id: ProcessId): boolean => past.setup.config.clients.some((client) => client.id === id);
  const client = subjectsOf(step, past).find(isClient);
  const ofServers = client === undefined ? withoutClients(step.occurrence, isClient) : null;
  const occurrence = ofServers && plainOccurrence(ofServers);
  if (occurrence !== null) return { ...step, occurrence, effects: step.effects.map(plainEffect) };
  const process = actorOf(step) ?? client ?? past.setup.config.clients[0]?.id;
  const idle = { type: 'event', process, event: { kind: 'timer', timer: 'tick' }, message: null, sentAt: null };
  return { ...step, occurrence: idle as Occurrence<ZooKeeper>, effects: [] };
}

/** The process of a step, or the ends of the link or of the message that its act changes. */
function subjectsOf({ occurrence, index }: Step<Service>, past: Past<Service>): readonly ProcessId[] {
  if (occurrence.type !== 'act') return [occurrence.process];
  const { act } = occurrence;
  if ('process' in act) return [act.process];
  if ('from' in act) return [act.from, act.to];
  if ('who' in act) return act.who;
  if (!('message' in act)) return [];
  const packet = inFlight(worldAt(past, index - 1)).find(({ id }) => id === act.message);
  return packet === undefined ? [] : [packet.from, packet.to];
}

/** A partition keeps its servers. Null if it names none. */
function withoutClients(
  occurrence: Occurrence<Service>,
  isClient: (id: ProcessId) => boolean,
): Occurrence<Service> | null {
  if (occurrence.type !== 'act' || occurrence.act.type !== 'partition') return occurrence;
  const groups = occurrence.act.groups
    .map((group) => group.filter((id) => !isClient(id)))
    .filter((group) => group.length > 0);
  return groups.length === 0 ? null : { type: 'act', act: { ...occurrence.act, groups } };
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
