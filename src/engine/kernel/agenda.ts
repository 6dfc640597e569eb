import type { ConnectionId, Instant, MessageId, ProcessId, StepIndex } from './ids';
import type { ProcessEvent, ProtocolTypes } from './protocol';

/** A future event. If two are due at the same instant, the smaller `id` comes first. Ids only grow. */
export type AgendaItem<P extends ProtocolTypes> = {
  readonly at: Instant;
  readonly id: MessageId;
  /** The step that scheduled it, or null for the setup. */
  readonly cause: StepIndex | null;
} & (
  | { readonly type: 'boot'; readonly process: ProcessId }
  | InFlight<P>
  /** It needs no incarnation. Ids are unique in a run, and a timer fires only if it names this entry. */
  | { readonly type: 'timer'; readonly process: ProcessId; readonly timer: P['timer'] }
  /** The end of a disk write. A later incarnation must not take it for the end of its own write. */
  | { readonly type: 'synced'; readonly process: ProcessId; readonly incarnation: number }
  /** What a paused process receives when it resumes: a client request, or the news that a write has finished. */
  | {
      readonly type: 'event';
      readonly process: ProcessId;
      readonly incarnation: number;
      readonly event: Extract<ProcessEvent<P>, { readonly kind: 'request' | 'synced' }>;
      /** The write that the news is about. By now, the disk can be busy with another. */
      readonly write?: DiskWrite<P> | undefined;
    }
  /** It stays in the agenda if the peer accepts in time, and then has no effect. */
  | { readonly type: 'dialTimeout'; readonly process: ProcessId; readonly connection: ConnectionId }
);

/** The stable values before and after a write, and the step that asked for it. */
export interface DiskWrite<P extends ProtocolTypes> {
  readonly from: P['stable'];
  readonly to: P['stable'];
  readonly cause: StepIndex;
}

/** A packet on a link. */
export type InFlight<P extends ProtocolTypes> = {
  readonly at: Instant;
  readonly id: MessageId;
  readonly cause: StepIndex | null;
  readonly type: 'arrive';
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly sentAt: Instant;
  /** The network decides when it sends a datagram whether to lose it. */
  readonly isDoomed: boolean;
  readonly parcel: Parcel<P>;
};

/** The content of a packet: a message, or one of the signals that open and close streams. */
export type Parcel<P extends ProtocolTypes> =
  /** Without a connection, the message is a datagram. */
  | { readonly type: 'message'; readonly connection: ConnectionId | null; readonly message: P['message'] }
  | { readonly type: 'dial'; readonly connection: ConnectionId; readonly channel: P['channel'] }
  | { readonly type: 'accept' | 'refuse'; readonly connection: ConnectionId; readonly channel: P['channel'] }
  | { readonly type: 'close'; readonly connection: ConnectionId; readonly channel: P['channel'] };

/**
 * All future events, as a leftist heap. Versions share their nodes, so it is cheap to store one for every step. An
 * election among 51 servers has thousands of messages in flight.
 */
export type Agenda<P extends ProtocolTypes> = Heap<AgendaItem<P>> | null;
interface Heap<T> {
  readonly item: T;
  /** The length of the path that always goes right. It is at most log2(n + 1), so `merge` is fast. */
  readonly rank: number;
  readonly left: Heap<T> | null;
  readonly right: Heap<T> | null;
}

interface Ordered {
  readonly at: number;
  readonly id: number;
}
/** Without the id, the shape of the heap would decide ties, and a replay could handle two messages in another order. */
const isBefore = (a: Ordered, b: Ordered): boolean => a.at < b.at || (a.at === b.at && a.id < b.id);

function merge<T extends Ordered>(a: Heap<T> | null, b: Heap<T> | null): Heap<T> | null {
  if (a === null) return b;
  if (b === null) return a;
  return isBefore(a.item, b.item) ? mergeBelow(a, b) : mergeBelow(b, a);
}

/** Merges a heap below `top`. The deeper subtree goes to the left, because `merge` follows the right one. */
function mergeBelow<T extends Ordered>(top: Heap<T>, other: Heap<T>): Heap<T> {
  const right = merge(top.right, other);
  const left = top.left;
  const leftRank = left === null ? 0 : left.rank;
  const rightRank = right === null ? 0 : right.rank;
  return leftRank >= rightRank
    ? { item: top.item, rank: rightRank + 1, left, right }
    : { item: top.item, rank: leftRank + 1, left: right, right: left };
}

export const insert = <P extends ProtocolTypes>(agenda: Agenda<P>, item: AgendaItem<P>): Agenda<P> =>
  merge(agenda, { item, rank: 1, left: null, right: null });

export const first = <P extends ProtocolTypes>(agenda: Agenda<P>): AgendaItem<P> | null => agenda?.item ?? null;

export const withoutFirst = <P extends ProtocolTypes>(agenda: Agenda<P>): Agenda<P> =>
  agenda === null ? null : merge(agenda.left, agenda.right);

/** All entries, in any order. */
export function unordered<P extends ProtocolTypes>(agenda: Agenda<P>): AgendaItem<P>[] {
  const found: AgendaItem<P>[] = [];
  // Do not use recursion: a left path can be as long as the whole agenda, and would overflow the stack.
  const open: Heap<AgendaItem<P>>[] = agenda === null ? [] : [agenda];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    found.push(node.item);
    if (node.left !== null) open.push(node.left);
    if (node.right !== null) open.push(node.right);
  }
  return found;
}

/** Whether any entry passes the test. It stops at the first one, so it is fast if many do. */
export function hasEntry<P extends ProtocolTypes>(agenda: Agenda<P>, test: (item: AgendaItem<P>) => boolean): boolean {
  const open: Heap<AgendaItem<P>>[] = agenda === null ? [] : [agenda];
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (test(node.item)) return true;
    if (node.left !== null) open.push(node.left);
    if (node.right !== null) open.push(node.right);
  }
  return false;
}

/** All entries, ordered by time. This is slow, because it sorts the whole agenda. Do not use it in every step. */
export const entries = <P extends ProtocolTypes>(agenda: Agenda<P>): AgendaItem<P>[] =>
  unordered(agenda).sort((a, b) => a.at - b.at || a.id - b.id);

export const agendaOf = <P extends ProtocolTypes>(items: readonly AgendaItem<P>[]): Agenda<P> =>
  items.reduce<Agenda<P>>((agenda, item) => insert(agenda, item), null);
