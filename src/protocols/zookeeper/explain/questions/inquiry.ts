import type { Finding } from '../../../../engine/contract/describe';
import { type InFlight, unordered } from '../../../../engine/kernel/agenda';
import type { Instant, ProcessId, StepIndex } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import type { Effect, Facts } from '../../../../engine/kernel/protocol';
import { actorOf, stepAt } from '../../../../engine/kernel/run';
import type { Sentence } from '../../../../engine/kernel/sentence';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { at } from '../../../../engine/kernel/vector';
import { isRunning, nameIn, positionOf, processOf, type World } from '../../../../engine/kernel/world';
import type { ZooKeeperMessage } from '../../model/messages';
import type { ZooKeeper, ZooKeeperTimer } from '../../model/state';
import { shortZxid } from '../../model/zxid';
import type { Server } from '../ensemble';
import { whyMajority } from '../story/majority';
import { configIn } from '../voter-lists';
import { cutBy, downBy, lastActOn } from './acts';

/** What all answers need: the run, the world at the step in question, and its messages in flight. */
export interface Inquiry {
  readonly trace: Trace<ZooKeeper>;
  readonly world: World<ZooKeeper>;
  /** The last step before the world, or -1. */
  readonly upTo: number;
  readonly flights: readonly InFlight<ZooKeeper>[];
}

export const inquiryInto = (trace: Trace<ZooKeeper>, world: World<ZooKeeper>): Inquiry => ({
  trace,
  world,
  upTo: stepAt(trace, world.now),
  flights: inFlight(world),
});

interface Extra {
  readonly holds?: boolean | null;
  readonly count?: Finding['count'];
  readonly step?: StepIndex | null;
}

/** One part of an answer. Its text is `zookeeper.question.<id>`. */
export const finding = (id: string, values: Facts, { holds, count, step }: Extra = {}): Finding => ({
  sentence: { id: `zookeeper.question.${id}`, values },
  holds: holds ?? null,
  count: count ?? null,
  step: step ?? null,
});

export const found = (sentence: Sentence): Finding => ({ sentence, holds: null, count: null, step: null });

/** A sentence that is true of every run, such as the text of a rule. */
export const general = (id: string): Finding => found({ id: `zookeeper.${id}`, values: {} });

export const majority = ({ world }: Inquiry): Finding => found(whyMajority(configIn(world)));

export const asked = (id: string, values: Facts): Sentence => ({ id: `zookeeper.question.${id}`, values });

/** Values of findings and questions that are ids of processes. */
const idValues = new Set([...['name', 'leader', 'from', 'to', 'a', 'b', 'own', 'other', 'who']]);

/** The sentence with the names of processes instead of their ids; null if there is none, which reads as a dash. */
export function withNames(world: World<ZooKeeper>, { id, values }: Sentence): Sentence {
  const nameOf = (value: string | number): string => (typeof value === 'number' ? nameIn(world, value) : value);
  const named = (value: Facts[string]): Facts[string] => {
    if (typeof value === 'object' && value !== null) return value.length === 0 ? null : value.map(nameOf);
    return typeof value === 'number' ? (value < 0 ? null : nameOf(value)) : value;
  };
  const entries = Object.entries(values).map(([key, value]) => [key, idValues.has(key) ? named(value) : value]);
  return { id, values: Object.fromEntries(entries) };
}

/** The milliseconds from now until an instant. */
export const until = ({ world }: Inquiry, when: Instant): number => twoDigits(Math.max(0, when - world.now) / 1000);
/** A reader needs no more. */
export const twoDigits = (amount: number): number => Number(amount.toPrecision(2));

export const serverOf = ({ world }: Inquiry, id: ProcessId): Server | undefined => processOf(world, id);

/** The last step of a server that satisfies a condition, between `since` and now. */
export function lastStepOf(
  { trace, upTo }: Inquiry,
  id: ProcessId,
  isMeant: (step: Step<ZooKeeper>) => boolean,
  since = 0,
): Step<ZooKeeper> | null {
  for (let index = upTo; index >= since; index--) {
    const step = at(trace.steps, index);
    if (step !== undefined && actorOf(step) === id && isMeant(step)) return step;
  }
  return null;
}

/** The last step in which any server decided by this rule about these facts. */
export function stepThat(
  { trace, upTo }: Inquiry,
  rule: string,
  facts: Readonly<Record<string, string | number>>,
): Step<ZooKeeper> | null {
  for (let index = upTo; index >= 0; index--) {
    const step = at(trace.steps, index);
    if (step !== undefined && decides(step, rule, facts)) return step;
  }
  return null;
}

type Because = Extract<Effect<ZooKeeper>, { readonly type: 'because' }>;

/** The first decision in a step by one of these rules. */
export const reasonOf = ({ effects }: Step<ZooKeeper>, ...rules: readonly string[]): Because | null =>
  effects.find((effect): effect is Because => effect.type === 'because' && rules.includes(effect.rule)) ?? null;

/** Whether a step decided by this rule about these facts. One step can contain several decisions. */
export const decides = (
  { effects }: Step<ZooKeeper>,
  rule: string,
  facts: Readonly<Record<string, string | number>>,
): boolean =>
  effects.some(
    (effect) =>
      effect.type === 'because' &&
      effect.rule === rule &&
      Object.entries(facts).every(([key, value]) => effect.facts[key] === value),
  );

export const reaches = ({ effects }: Step<ZooKeeper>, milestone: string): boolean =>
  effects.some((effect) => effect.type === 'reach' && effect.milestone === milestone);

/** The first message in flight between two servers that satisfies a condition. */
export function flightOf(
  { flights }: Inquiry,
  from: ProcessId,
  to: ProcessId,
  isMeant: (message: ZooKeeperMessage) => boolean,
): InFlight<ZooKeeper> | null {
  return (
    flights.find(
      (item) => item.from === from && item.to === to && item.parcel.type === 'message' && isMeant(item.parcel.message),
    ) ?? null
  );
}

/** Says when a message arrives, or which cut holds it back. */
export function underWay(inquiry: Inquiry, item: InFlight<ZooKeeper>): Finding {
  const { from, to, parcel, at: arrives, cause } = item;
  const values = { from, to, what: parcelText(parcel) };
  if (isHeld(inquiry.world, item))
    return finding('held', values, { holds: false, step: cutBy(inquiry.trace, inquiry.upTo, from, to) });
  return finding('underWay', { ...values, ms: until(inquiry, arrives) }, { holds: false, step: cause });
}

export const isHeld = (world: World<ZooKeeper>, { id, from, to }: InFlight<ZooKeeper>): boolean =>
  world.links[positionOf(world, from)]?.[positionOf(world, to)]?.held.some((item) => item.id === id) === true;

/** Names for the packets that open and close connections. */
const connectionWords = { dial: 'CONNECT', accept: 'ACCEPT', refuse: 'REFUSE', close: 'CLOSE' } as const;

export function parcelText(parcel: InFlight<ZooKeeper>['parcel']): string {
  if (parcel.type !== 'message') return connectionWords[parcel.type];
  const { type, zxid } = parcel.message;
  return type === 'NOTIFICATION' || zxid < 0 ? type : `${type} ${shortZxid(zxid)}`;
}

/** Why a server cannot reach another one: the other is down or paused, or their link is cut. */
export function hindrance(inquiry: Inquiry, other: ProcessId, id: ProcessId): Finding | null {
  const server = serverOf(inquiry, other);
  if (server === undefined || server.status === 'down' || server.status === 'dead')
    return finding(
      server?.incarnation === 0 ? 'isOff' : 'isDown',
      { who: [other] },
      { holds: false, step: downBy(inquiry.trace, inquiry.upTo, other)?.step ?? null },
    );
  if (server.status === 'paused')
    return finding(
      'isPaused',
      { who: [other] },
      { holds: false, step: lastActOn(inquiry.trace, inquiry.upTo, other, 'pause') },
    );
  const cut = cutBetween(inquiry, other, id);
  return cut === null ? null : finding('isCutOff', { who: [other], other: id }, { holds: false, step: cut.step });
}

/** A cut between two servers in one or both directions. Null if there is none. */
export function cutBetween({ trace, upTo }: Inquiry, a: ProcessId, b: ProcessId): Finding | null {
  const [there, back] = [cutBy(trace, upTo, a, b), cutBy(trace, upTo, b, a)];
  if (there === null && back === null) return null;
  const ways = there === null ? ([b, a] as const) : ([a, b] as const);
  const id = there !== null && back !== null ? 'isCut' : 'isCutOneWay';
  return finding(id, { a: ways[0], b: ways[1] }, { holds: false, step: there ?? back });
}

/** Says that a server's disk is writing, and for how long. Null if it is idle. */
export function diskAtWork(inquiry: Inquiry, id: ProcessId): Finding | null {
  const disk = serverOf(inquiry, id)?.disk;
  if (disk === undefined || disk.writing === null) return null;
  const done = unordered(inquiry.world.agenda).find((item) => item.type === 'synced' && item.process === id);
  const ms = done === undefined ? null : until(inquiry, done.at);
  return finding('diskWrites', { name: id, ms }, { holds: false, step: disk.writing.cause });
}

/** A server has left its role, and takes part in nothing until its disk has finished. */
export const awaitsDisk = (id: ProcessId): Finding => finding('awaitsDisk', { name: id }, { holds: false });

/** The milliseconds until a timer fires. Null if it is not running. */
export function timerOf(inquiry: Inquiry, id: ProcessId, timer: ZooKeeperTimer): number | null {
  const server = serverOf(inquiry, id);
  const due = isRunning(server) ? server.timers[timer]?.due : undefined;
  return due === undefined ? null : until(inquiry, due);
}
