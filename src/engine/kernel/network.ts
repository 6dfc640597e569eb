import { type InFlight, insert, type Parcel } from './agenda';
import { type Draft, freshId, schedule, setLink } from './draft';
import { type ConnectionId, type Instant, instant, type ProcessId } from './ids';
import type { ProtocolTypes } from './protocol';
import { advance, between, type RandomState, uniform } from './random';
import { type Link, positionOf, type StreamTail } from './world';

/** TCP repeats an unacknowledged segment after this time, then after twice as long (RFC 6298, 200 ms on Linux). */
const retransmissionTimeout = 200_000;
/** After this many losses, the packet arrives anyway, 51 seconds late. So the network alone never breaks a stream. */
const maxRetransmissions = 8;

/**
 * Sends a parcel from one process to another. A stream delivers everything in order: loss only delays its packets, and
 * a cut holds them until it heals. Datagrams can overtake each other, and loss and cuts destroy them.
 */
export function transmit<P extends ProtocolTypes>(
  draft: Draft<P>,
  from: ProcessId,
  to: ProcessId,
  parcel: Parcel<P>,
): void {
  const i = positionOf(draft.was, from);
  const j = positionOf(draft.was, to);
  const link = draft.links[i]?.[j];
  if (link === undefined) return;
  const { connection } = parcel;
  const { latency, isLost, random } = drawTransit(link, connection !== null);
  const at = arrival(link, connection, draft.now + latency);
  const { now, cause } = draft;
  const item: InFlight<P> = {
    at,
    id: freshId(draft),
    cause,
    type: 'arrive',
    from,
    to,
    sentAt: now,
    isDoomed: isLost,
    parcel,
  };
  const streams = connection === null ? link.streams : withTail(link.streams, connection, at, now);
  // A datagram leaves even if the link is cut. It is lost only if the link is still cut when it arrives.
  const isHeld = link.cut && connection !== null;
  setLink(draft, i, j, {
    random,
    latency: link.latency,
    slowness: link.slowness,
    loss: link.loss,
    cut: link.cut,
    held: isHeld ? [...link.held, item] : link.held,
    streams,
  });
  if (!isHeld) schedule(draft, item);
}

/**
 * When a packet arrives. On a stream, it cannot overtake the one before it. ZooKeeper relies on this: a follower exits
 * if a COMMIT is not for its oldest pending transaction (`FollowerZooKeeperServer.commit`).
 */
function arrival<P extends ProtocolTypes>(link: Link<P>, connection: ConnectionId | null, due: number): Instant {
  const before = connection === null ? undefined : link.streams.find((tail) => tail.connection === connection);
  return instant(before === undefined ? due : Math.max(due, before.arrives + 1));
}

/**
 * Replaces the newest packet of a stream. It drops streams whose packets have all arrived. Otherwise the list would grow
 * with every connection of the run.
 */
export function withTail(
  streams: readonly StreamTail[],
  connection: ConnectionId,
  arrives: Instant,
  now: Instant,
): readonly StreamTail[] {
  const isOther = (tail: StreamTail): boolean => tail.connection !== connection && tail.arrives > now;
  const newest = { connection, arrives };
  return streams.some(isOther) ? [...streams.filter(isOther), newest] : [newest];
}

/**
 * Draws the latency and the losses when a packet leaves. If an act then delays it, later packets keep their random
 * numbers.
 */
function drawTransit<P extends ProtocolTypes>(
  link: Link<P>,
  isStream: boolean,
): { latency: number; isLost: boolean; random: RandomState } {
  let random = link.random;
  let latency = Math.round(between(random, link.latency[0], link.latency[1]) * link.slowness);
  random = advance(random);
  if (link.loss === 0) return { latency, isLost: false, random };
  let wait = retransmissionTimeout;
  for (let attempt = 0; attempt < maxRetransmissions; attempt++) {
    const isLost = uniform(random) < link.loss;
    random = advance(random);
    if (!isLost) return { latency, isLost: false, random };
    // The sender of a datagram does not notice the loss, so only a timer of the protocol can repeat the message.
    if (!isStream) return { latency, isLost: true, random };
    latency += wait;
    wait *= 2;
  }
  return { latency, isLost: false, random };
}

/** Heals a link. The packets that waited arrive in order, after a normal latency. */
export function release<P extends ProtocolTypes>(draft: Draft<P>, i: number, j: number): void {
  const link = draft.links[i]?.[j];
  if (link === undefined) return;
  // Forget the old arrival times. The cut has stopped all stream packets in flight, so these cannot overtake any.
  const freed = { ...link, streams: [] as readonly StreamTail[] };
  let { random } = link;
  for (const item of link.held) {
    const { connection } = item.parcel;
    const latency = Math.round(between(random, link.latency[0], link.latency[1]) * link.slowness);
    random = advance(random);
    const at = arrival(freed, connection, draft.now + latency);
    if (connection !== null) freed.streams = withTail(freed.streams, connection, at, draft.now);
    // Keep its id and its cause, because it is still the same message.
    putBack(draft, { ...item, at });
  }
  setLink(draft, i, j, { ...freed, random, held: [], cut: false });
}

/** Adds a packet that already has an id to the agenda. */
export function putBack<P extends ProtocolTypes>(draft: Draft<P>, item: InFlight<P>): void {
  draft.agenda = insert(draft.agenda, item);
}
