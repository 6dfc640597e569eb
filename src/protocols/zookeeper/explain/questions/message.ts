import type { Finding, Question } from '../../../../engine/contract/describe';
import type { InFlight } from '../../../../engine/kernel/agenda';
import type { MessageId, ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import { findInFlight } from '../../../../engine/kernel/intervene';
import { at } from '../../../../engine/kernel/vector';
import { isRunning, positionOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeper } from '../../model/state';
import { narrate } from '../narrate';
import { cutBy } from './acts';
import {
  asked,
  cutBetween,
  finding,
  found,
  general,
  hindrance,
  type Inquiry,
  isHeld,
  parcelText,
  serverOf,
  until,
} from './inquiry';

/** Questions about a message in flight. */
export function messageQuestions(world: World<ZooKeeper>, id: MessageId): readonly Question[] {
  const item = findInFlight(world, id);
  if (item === null) return [];
  const about = { type: 'message', id } as const;
  const values = { what: parcelText(item.parcel), from: item.from, to: item.to };
  return [
    { kind: 'sent', about, asked: asked('ask.sent', values) },
    { kind: 'notArrived', about, asked: asked(isHeld(world, item) ? 'ask.held' : 'ask.notArrived', values) },
  ];
}

export function whySent(inquiry: Inquiry, id: MessageId): readonly Finding[] {
  const item = findInFlight(inquiry.world, id);
  return item === null || item.cause === null ? [] : toldOf(inquiry, item.cause);
}

/** What a process decided in a step, and the rule behind that. Only the first finding links to the step. */
export function toldOf({ trace }: Inquiry, index: StepIndex): readonly Finding[] {
  const step = at(trace.steps, index);
  if (step === undefined) return [];
  const said = narrate(trace, step).map(found);
  // Here the decisions come first, even after an act.
  const [claim, ...more] = step.occurrence.type === 'act' ? [...said.slice(1), ...said.slice(0, 1)] : said;
  const reason = step.effects.find(({ type }) => type === 'because');
  const rule = general(reason?.type === 'because' ? `rule.${reason.rule}` : 'question.message.because');
  return claim === undefined ? [] : [{ ...claim, step: index }, rule, ...more];
}

/** Why a message has not arrived: because of the link, earlier packets on its stream, or the receiver. */
export function whyNotArrived(inquiry: Inquiry, id: MessageId): readonly Finding[] {
  const item = findInFlight(inquiry.world, id);
  if (item === null) return [];
  const { from, to } = item;
  const link = inquiry.world.links[positionOf(inquiry.world, from)]?.[positionOf(inquiry.world, to)];
  const ahead = aheadOf(inquiry, item);
  const slowness = link?.slowness ?? 1;
  const isCut = isHeld(inquiry.world, item);
  const step = isCut ? cutBy(inquiry.trace, inquiry.upTo, from, to) : item.cause;
  return [
    isCut
      ? finding('message.held', {}, { holds: false, step })
      : finding('message.underWay', { ms: until(inquiry, item.at) }, { holds: false, step }),
    ...whoTakesIt(inquiry, item),
    ...(ahead === 0 ? [] : [finding('message.behind', { count: ahead })]),
    ...(slowness === 1 ? [] : [finding('message.slowLink', { from, to, factor: slowness })]),
    general('question.message.stream'),
  ];
}

/** How many packets are ahead of it on the same stream. A stream keeps its order. */
const aheadOf = ({ flights }: Inquiry, { id, from, to, parcel, at: arrives }: InFlight<ZooKeeper>): number =>
  parcel.connection === null
    ? 0
    : flights.filter(
        (other) =>
          other.id !== id &&
          other.from === from &&
          other.to === to &&
          other.parcel.connection === parcel.connection &&
          (other.at < arrives || (other.at === arrives && other.id < id)),
      ).length;

function whoTakesIt(inquiry: Inquiry, { to, parcel }: InFlight<ZooKeeper>): readonly Finding[] {
  const receiver = serverOf(inquiry, to);
  const away = hindrance(inquiry, to, to);
  if (away !== null)
    return [
      finding(isRunning(receiver) ? 'message.willWait' : 'message.willBeLost', { name: to }, { holds: false }),
      away,
    ];
  const isClosed =
    parcel.type === 'message' &&
    parcel.connection !== null &&
    isRunning(receiver) &&
    !receiver.sockets.has(parcel.connection);
  return isClosed ? [finding('message.willBeLost', { name: to }, { holds: false })] : [];
}

/** Why a link is cut, and how many packets wait there. */
export function whyCut(inquiry: Inquiry, a: ProcessId, b: ProcessId): readonly Finding[] {
  const cut = cutBetween(inquiry, a, b);
  if (cut === null) return [];
  const { trace, upTo, world } = inquiry;
  const ways = [[a, b] as const, [b, a] as const].filter(([from, to]) => cutBy(trace, upTo, from, to) !== null);
  const held = ways.flatMap(([from, to]) => world.links[positionOf(world, from)]?.[positionOf(world, to)]?.held ?? []);
  return [cut, general('question.message.stream'), finding('link.held', { count: held.length })];
}
