import { type Delay, flightTime, peersInReach, usualDelay, type Wait, writeTime } from '../contract/round-trips';
import { unordered } from '../kernel/agenda';
import type { ProcessId, StepIndex } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { linkOf, timeOf } from '../kernel/timing-changes';
import type { Step, Trace } from '../kernel/trace';
import { at } from '../kernel/vector';
import type { Process, World } from '../kernel/world';

/** What kept the messages of running peers away until a timeout fired. Times are in microseconds. */
export type Evidence = { readonly peers: readonly ProcessId[] } & (
  | { readonly cause: 'lost'; readonly count: number }
  /** A stream shows a loss only as a delay. */
  | { readonly cause: 'stalled' }
  | Delay
  /** A round of the usual length would have been in time. */
  | { readonly cause: 'missed' }
  /** Answers are late by chance, but too many of them would say No anyway. */
  | { readonly cause: 'taken' }
  /** The candidates time out together, before any of them can hear of another. */
  | { readonly cause: 'alike'; readonly range: readonly [number, number] }
);

/** A wait that a timer has ended. `world` is the world before `step`. */
export interface EndedWait<P extends ProtocolTypes> extends Wait<P> {
  readonly trace: Trace<P>;
  readonly step: Step<P>;
  readonly since: number;
}

/**
 * The obstacle that kept enough running peers from answering in time. Null without evidence, and if too few peers run or
 * can be reached. It reads no step after the timeout. Removing the obstacle need not help, because another can stand behind it.
 */
export function evidenceFor<P extends ProtocolTypes>(wait: EndedWait<P>): Evidence | null {
  const { awaited, step, since } = wait;
  const packets = packetsOf(wait);
  if (packets === null || awaited.need < 1) return null;
  const inReach = peersInReach(wait);
  const obstacles = inReach.flatMap((peer) => obstacleAt(peer, wait, packets) ?? []);
  const late = obstacles.filter((each) => each.type === 'late').sort((a, b) => a.needs - b.needs);
  const lost = obstacles.filter((each) => each.type === 'lost');
  const isObstructed = late.length + lost.length >= awaited.need;
  const rivals = inReach.filter((peer) => awaited.refusalOf?.(peer) === 'rival');
  if (isObstructed && inReach.length - rivals.length < awaited.need)
    return usualDelay(wait, step.at - since) ?? { cause: 'taken', peers: rivals.map(({ id }) => id) };
  // If every answer is needed, each obstacle is enough by itself. A slow one will be there again, and a loss need not.
  const needsAll = isObstructed && awaited.need === awaited.from.length;
  const decisive = needsAll ? late.at(-1) : late[awaited.need - 1];
  if (decisive !== undefined) {
    const peers = late.slice(0, awaited.need).map(({ peer }) => peer);
    const { cause, needs, slowestDisk } = decisive;
    if (cause === 'stalled') return { cause, peers };
    if (awaited.round === undefined) return { cause, peers, needs, slowestDisk };
    // One late answer says nothing about the time of a round. A nearer peer can have refused, or its answer was lost.
    const usual = usualDelay(wait, step.at - since);
    if (usual !== null || lost.length === 0) return usual ?? { cause: 'missed', peers };
  }
  if (isObstructed) return { cause: 'lost', peers: lost.map(({ peer }) => peer), count: lossesOf(wait, packets) };
  const alike = obstacles.length >= awaited.need ? alikeTimeouts(wait, obstacles) : null;
  // The votes of rivals matter only if a Yes would have come in time.
  return alike && (usualDelay(wait, step.at - since) ?? alike);
}

/** For a heartbeat, only those that were due count. Otherwise all messages to or from the waiting process do. */
const lossesOf = <P extends ProtocolTypes>({ self, awaited }: Wait<P>, packets: readonly Packet<P>[]): number =>
  packets.filter(
    ({ from, to, message, fate }) =>
      fate === 'dropped' &&
      (awaited.what === 'heartbeat'
        ? to === self.id && awaited.from.includes(from) && awaited.awaits(message)
        : from === self.id || to === self.id),
  ).length;

type Obstacle = { readonly peer: ProcessId } & (
  | {
      readonly type: 'late';
      readonly cause: 'late' | 'disk' | 'stalled';
      readonly needs: number;
      readonly slowestDisk: ProcessId;
    }
  | { readonly type: 'lost' | 'rival' }
);

function obstacleAt<P extends ProtocolTypes>(
  peer: Process<P>,
  wait: EndedWait<P>,
  packets: readonly Packet<P>[],
): Obstacle | null {
  const { awaited, self, since, step } = wait;
  const question = packets.find(
    ({ from, to, sentAt, message }) => from === self.id && to === peer.id && sentAt >= since && awaited.asks?.(message),
  );
  const answers = packets.filter(
    ({ from, to, message }) => from === peer.id && to === self.id && awaited.awaits(message),
  );
  const refusal = awaited.refusalOf?.(peer) ?? null;
  const isLost = [question, ...answers].some((each) => each?.fate === 'dropped');
  const [answer] = answers.filter(({ fate }) => fate === 'flying').sort((a, b) => a.at - b.at);
  const hasAnswered = answer === undefined && answers.some(({ fate }) => fate === 'arrived');
  const way = !isLost && !hasAnswered ? wayOf(peer, wait, question, answer) : null;
  if (way !== null) {
    const { needs, network, disk, ownDisk, resent } = way;
    const isStalled = resent > 0 && needs - resent < step.at - since;
    // A peer can also have spent most of the time waiting for others.
    const isDisk = network < step.at - since && disk > Math.max(network, needs - network - disk);
    const cause = isStalled ? 'stalled' : isDisk ? 'disk' : 'late';
    return { peer: peer.id, type: 'late', needs, cause, slowestDisk: 2 * ownDisk > disk ? self.id : peer.id };
  }
  if (refusal !== null) return refusal === 'rival' ? { peer: peer.id, type: 'rival' } : null;
  return isLost ? { peer: peer.id, type: 'lost' } : null;
}

/** When the missing message will arrive, counted from the start of the timer, and where that time goes. */
interface Way {
  readonly needs: number;
  readonly network: number;
  readonly disk: number;
  /** The part of `disk` in which the question waits. */
  readonly ownDisk: number;
  /** The part of `network` in which a stream repeats lost packets. */
  readonly resent: number;
}

/** Null if the message is not on its way. Then its sender has nothing to send, perhaps because it waits for others. */
function wayOf<P extends ProtocolTypes>(
  peer: Process<P>,
  { trace, world, self, since, awaited }: EndedWait<P>,
  question: Packet<P> | undefined,
  answer: Packet<P> | undefined,
): Way | null {
  const asked = question && (answer === undefined || question.at <= answer.sentAt) ? question : undefined;
  const legs = [asked, answer].filter((each) => each !== undefined);
  const known = {
    network: sum(legs.map(({ at, sentAt }) => at - Math.max(since, sentAt))),
    disk: sum(legs.map((leg) => diskTimeBefore(leg, trace, since))),
    ownDisk: asked ? diskTimeBefore(asked, trace, since) : 0,
    resent: sum(legs.map((leg) => resentTime(leg, world))),
  };
  if (answer !== undefined) return { ...known, needs: answer.at - since };
  const back = flightTime(world, peer.id, self.id);
  const write = awaited.needsDisk ? writeTime(world, peer) : 0;
  const rest = (from: number, network: number, disk: number): Way => ({
    ...known,
    needs: from - since + network + disk,
    network: known.network + network,
    disk: known.disk + disk,
  });
  if (asked?.fate === 'flying') return rest(asked.at, back, write);
  if (awaited.asks !== undefined && asked === undefined) {
    const freeAt = diskFreeAt(world, self);
    if (freeAt === null) return null;
    const ownDisk = freeAt - since;
    return { ...rest(since, flightTime(world, self.id, peer.id) + back, ownDisk + write), ownDisk };
  }
  const peerDisk = (awaited.isHeldBy?.(peer) ?? awaited.needsDisk) ? diskFreeAt(world, peer) : null;
  const blockedAt = Math.max(asked?.at ?? since, peer.disk.writing?.since ?? since);
  return peerDisk === null ? null : rest(blockedAt, back, peerDisk - blockedAt);
}

/** Rivals split the vote if their timers end closer together than a request for votes takes. */
function alikeTimeouts<P extends ProtocolTypes>(
  { awaited: { range }, world, self }: EndedWait<P>,
  obstacles: readonly Obstacle[],
): Evidence | null {
  const peers = obstacles.flatMap(({ type, peer }) => (type === 'rival' ? [peer] : []));
  const [peer] = peers;
  if (range === undefined || peer === undefined) return null;
  const spread = (range[1] - range[0]) * 1000;
  return spread <= writeTime(world, self) + flightTime(world, self.id, peer) ? { cause: 'alike', peers, range } : null;
}

interface Packet<P extends ProtocolTypes> {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly message: P['message'];
  readonly sentAt: number;
  readonly at: number;
  readonly fate: 'arrived' | 'dropped' | 'flying';
  readonly isOnStream: boolean;
  /** The step that sent it. */
  readonly cause: StepIndex | null;
}

/** These acts leave their effect in the packets and writes. Any other one during a wait could be the cause itself. */
const visibleActs: ReadonlySet<string> = new Set(['request', 'latency', 'loss', 'slowLink', 'slowDisk']);

/** The messages that have ended during the wait, and those in flight, the oldest first. Null if an act has interfered. */
function packetsOf<P extends ProtocolTypes>({ trace, step, world, since }: EndedWait<P>): readonly Packet<P>[] | null {
  const packets: Packet<P>[] = [];
  for (let i = step.index - 1; i >= 0; i--) {
    const { at: end, cause, occurrence: it } = at(trace.steps, i) as Step<P>;
    if (end <= since) break;
    if (it.type === 'act' && !visibleActs.has(it.act.type)) return null;
    if (it.type === 'lost' && it.reason === 'dropped') {
      const { from, process: to, content: message, sentAt } = it;
      packets.push({ from, to, message, sentAt, at: end, fate: 'dropped', isOnStream: false, cause });
    }
    if (it.type === 'event' && it.event.kind === 'message' && it.sentAt !== null) {
      const { from, message, connection } = it.event;
      const isOnStream = connection !== null;
      packets.push({ from, to: it.process, message, sentAt: it.sentAt, at: end, fate: 'arrived', isOnStream, cause });
    }
  }
  for (const item of unordered(world.agenda)) {
    if (item.type !== 'arrive' || item.parcel.type !== 'message') continue;
    const { from, to, sentAt, at: end, cause } = item;
    const { message, connection } = item.parcel;
    packets.push({ from, to, message, sentAt, at: end, fate: 'flying', isOnStream: connection !== null, cause });
  }
  return packets.sort((a, b) => a.sentAt - b.sentAt);
}

/** How long a packet has waited for the disk of its sender during the wait. */
function diskTimeBefore<P extends ProtocolTypes>(
  { cause, sentAt }: Packet<P>,
  { steps }: Trace<P>,
  since: number,
): number {
  const sent = cause === null ? undefined : at(steps, cause);
  const isSynced = sent?.occurrence.type === 'event' && sent.occurrence.event.kind === 'synced';
  const asked = isSynced && sent.cause !== null ? at(steps, sent.cause) : undefined;
  return asked === undefined ? 0 : Math.max(0, sentAt - Math.max(since, asked.at));
}

function resentTime<P extends ProtocolTypes>({ from, to, sentAt, at, isOnStream }: Packet<P>, world: World<P>): number {
  const link = linkOf(world, from, to);
  // Each step takes a microsecond, so a packet can be a little later than the longest latency.
  const isHeldUp = isOnStream && link.loss > 0 && at - sentAt > timeOf(link)[1] + 1000;
  return isHeldUp ? at - sentAt - flightTime(world, from, to) : 0;
}

/** When the write in progress ends. Null if the disk is idle. */
const diskFreeAt = <P extends ProtocolTypes>({ agenda }: World<P>, { id, incarnation }: Process<P>): number | null =>
  unordered(agenda).find((item) => item.type === 'synced' && item.process === id && item.incarnation === incarnation)
    ?.at ?? null;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
