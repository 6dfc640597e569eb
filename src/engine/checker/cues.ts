import { wholeDisk } from '../contract/model';
import type { Act } from '../kernel/act';
import type { InFlight } from '../kernel/agenda';
import type { MessageId, ProcessId } from '../kernel/ids';
import { inFlight } from '../kernel/intervene';
import type { ProcessEvent, ProtocolTypes } from '../kernel/protocol';
import type { World } from '../kernel/world';
import type { Reaction } from './automata';
import { type Arrival, type Beat, closing } from './local';
import type { Move } from './moves';
import type { ClusterSpace } from './space';

type Any = ProtocolTypes;

/**
 * One step of a path, in words that also fit a run of the kernel, where connections have other names and requests have times. The key
 * of an event says who gets what from whom, and for which time. The key of a datagram counts its sends instead.
 */
export type Cue = { readonly key: string; readonly process: ProcessId } & (
  | { readonly type: 'event' }
  /** A timer that the path needs before its time. */
  | { readonly type: 'early'; readonly timer: string }
  | { readonly type: 'act'; readonly act: Act<Any> }
  | { readonly type: 'drop' | 'duplicate'; readonly packet: string }
);

/** Counts equal names. */
export class Keys {
  readonly #counts = new Map<string, number>();

  next(name: string): string {
    return `${name} ${(this.#counts.get(name) ?? 0) + 1}`;
  }

  take(name: string): string {
    const key = this.next(name);
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
    return key;
  }
}

export const messageName = (to: ProcessId, from: ProcessId, { type }: Any['message']): string =>
  `${to} ${type} ${from}`;

export function nameOfEvent(process: ProcessId, event: ProcessEvent<Any>): string {
  if (event.kind === 'message') return messageName(process, event.from, event.message);
  if (event.kind === 'timer') return `${process} timer ${event.timer}`;
  if (event.kind !== 'connection') return `${process} ${event.kind}`;
  return `${process} ${event.type} ${event.peer} ${event.channel} ${event.type === 'connected' && event.dialled}`;
}

/** The name of the event that a message on a stream, or its end, will cause. Null for other packets. */
export function nameOnStream({ from, to, parcel }: InFlight<Any>): string | null {
  if (parcel.type === 'close') return nameOfEvent(to, closing(from, parcel.channel, parcel.connection));
  return parcel.type === 'message' && parcel.connection !== null ? messageName(to, from, parcel.message) : null;
}

/** The datagrams in flight, in the order in which they were sent. */
export const datagramsIn = (world: World<Any>, from: MessageId | 0 = 0) =>
  inFlight(world)
    .filter(
      (item): item is Datagram => item.id >= from && item.parcel.type === 'message' && item.parcel.connection === null,
    )
    .sort((a, b) => a.id - b.id);
type Datagram = InFlight<Any> & { readonly parcel: { readonly message: Any['message'] } };

function actOf({ stimulus, before: { self: process } }: Beat): Act<Any> | null {
  if (stimulus.kind === 'request') return { type: 'request', process, request: stimulus.request };
  if (stimulus.kind === 'boot') return { type: 'start', process };
  if (stimulus.kind === 'forget')
    return stimulus.what === wholeDisk ? { type: 'wipe', process } : { type: 'forget', process, what: stimulus.what };
  return stimulus.kind === 'crash' ? { type: 'crash', process } : null;
}

/** A slow write takes this many times as long, unless its run needs more. */
export const leastSlowness = 10;

/** Walks along a path, and notes every step of a process and every fault. */
export function cuesOf(
  { cluster, moves, row }: ClusterSpace,
  start: World<Any>,
  path: readonly number[],
): readonly Cue[] {
  const { automata } = cluster;
  const cues: Cue[] = [];
  const keys = new Keys();
  /** The key of the newest copy of each datagram. */
  const sent = new Map<string, string>();
  const contentOf = (to: ProcessId, arrival: Arrival): string => `${to} ${automata.signals.of(arrival).number}`;
  const noteSent = (to: ProcessId, arrival: Arrival): void => {
    if (arrival.kind === 'message' && arrival.connection === null)
      sent.set(contentOf(to, arrival), keys.take(nameOfEvent(to, arrival)));
  };
  const keyOf = (process: ProcessId, event: ProcessEvent<Any>, count: 'take' | 'next'): string =>
    event.kind === 'message' && event.connection === null
      ? (sent.get(contentOf(process, event)) ?? '')
      : keys[count](nameOfEvent(process, event));
  for (const { to, from, parcel } of datagramsIn(start))
    noteSent(to, { kind: 'message', from, connection: null, message: parcel.message });

  const setDisk = (process: ProcessId, factor: number): void => {
    cues.push({ type: 'act', key: keys.take('act'), process, act: { type: 'slowDisk', process, factor } });
  };
  let isEarly = false;
  cluster.listener = (reaction: Reaction): void => {
    const process = reaction.from.value.self;
    if (reaction.isSlow) setDisk(process, leastSlowness);
    for (const [i, beat] of automata.beatsOf(reaction).entries()) {
      const act = actOf(beat);
      const { stimulus } = beat;
      if (act !== null) cues.push({ type: 'act', key: keys.take('act'), process, act });
      else if (stimulus.kind !== 'goOn' && stimulus.kind !== 'dialling') {
        const event = stimulus as ProcessEvent<Any>;
        const key = keyOf(process, event, 'take');
        if (isEarly && i === 0 && event.kind === 'timer')
          cues.push({ type: 'early', key, process, timer: event.timer });
        else cues.push({ type: 'event', key, process });
      }
      for (const { to, arrival } of beat.sent) noteSent(to, arrival);
    }
    if (reaction.from.synced !== null && reaction.to.synced === null) setDisk(process, 1);
  };
  moves.begin();
  for (const index of path) {
    moves.list();
    const move = moves.all[index] as Move;
    const { isUp, value } = cluster.local(move.position);
    const [process, arrival] = [value.self, move.head?.signal.value as Arrival];
    const packet = move.head === null ? '' : keyOf(process, arrival, 'next');
    const type = move.type === 'lose' && isUp ? 'drop' : moves.isCopy(move) ? 'duplicate' : null;
    if (type !== null) cues.push({ type, key: keys.take('act'), process, packet });
    if (move.type === 'cutOff')
      cues.push({ type: 'act', key: keys.take('act'), process, act: { type: 'partition', groups: [[process]] } });
    isEarly = moves.isEarly(move);
    moves.take(move);
    row.keep();
    if (type === 'duplicate') sent.set(contentOf(process, arrival), `${packet}+`);
  }
  cluster.listener = null;
  return cues;
}
