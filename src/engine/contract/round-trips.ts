// How long a question and its answer take, judged by the links and disks alone. Times are in microseconds.

import type { ProcessId } from '../kernel/ids';
import type { ProtocolTypes } from '../kernel/protocol';
import { linkOf, timeOf } from '../kernel/timing-changes';
import { type Process, processOf, type Range, type World } from '../kernel/world';
import type { Awaited } from './timeouts';

export interface Wait<P extends ProtocolTypes> {
  readonly world: World<P>;
  readonly self: Process<P>;
  readonly awaited: Awaited<P>;
}

/** Answers that come too late. `needs` counts from the start of the timer. What has not begun yet counts with its mean. */
export interface Delay {
  readonly cause: 'late' | 'disk';
  readonly peers: readonly ProcessId[];
  readonly needs: number;
  readonly slowestDisk: ProcessId;
  /** Only if no round can succeed: the whole range of the timeout. */
  readonly timeouts?: readonly [number, number];
}

/** The delay that makes every round fail, or null if one can succeed. `waited` counts only if the timeout is not random. */
export function lastingDelay<P extends ProtocolTypes>(wait: Wait<P>, waited: number): Delay | null {
  const [shortest = waited, longest = waited] = wait.awaited.range?.map((ms) => 1000 * ms * wait.self.skew) ?? [];
  const delay = delayBeyond(wait, longest, ([low]) => low) && delayBeyond(wait, longest, mean);
  return delay && { ...delay, timeouts: [shortest, longest] };
}

/** Null if a round of average length is over in time. */
export const usualDelay = <P extends ProtocolTypes>(wait: Wait<P>, waited: number): Delay | null =>
  delayBeyond(wait, waited, mean);

/** Whether a rival would get the same answers sooner. Then the delay is not that of the whole cluster. */
export function hasFasterRival<P extends ProtocolTypes>(wait: Wait<P>): boolean {
  const { world, self, awaited } = wait;
  if (awaited.range === undefined) return false;
  const own = usualDelay(wait, 0)?.needs ?? 0;
  return peersInReach(wait).some((rival) => {
    const from = awaited.from.map((id) => (id === rival.id ? self.id : id));
    return (usualDelay({ world, self: rival, awaited: { ...awaited, from } }, 0)?.needs ?? own) < own;
  });
}

function delayBeyond<P extends ProtocolTypes>(
  wait: Wait<P>,
  timeout: number,
  pick: (range: Range) => number,
): Delay | null {
  const { world, self, awaited } = wait;
  if (awaited.round === undefined) return null;
  const ownDisk = awaited.round.writesFirst ? writeTime(world, self, pick) : 0;
  // At best, a peer has only one of its writes left.
  const writes = pick === mean ? (awaited.round.peerWrites ?? 1) : 1;
  const trips = peersInReach(wait)
    .map((peer) => {
      const network = flightTime(world, self.id, peer.id, pick) + flightTime(world, peer.id, self.id, pick);
      const disk = awaited.needsDisk ? writes * writeTime(world, peer, pick) : 0;
      return { peer: peer.id, network, disk, needs: ownDisk + network + disk };
    })
    .sort((a, b) => a.needs - b.needs);
  const decisive = trips[awaited.need - 1];
  if (decisive === undefined || decisive.needs <= timeout) return null;
  const { peer, network, disk, needs } = decisive;
  return {
    cause: network < timeout && 2 * network < needs ? 'disk' : 'late',
    peers: trips.slice(0, awaited.need).map((each) => each.peer),
    needs,
    slowestDisk: ownDisk > disk ? self.id : peer,
  };
}

/** The awaited peers that run, and that no cut keeps from hearing or answering. */
export const peersInReach = <P extends ProtocolTypes>({ world, self, awaited }: Wait<P>): readonly Process<P>[] =>
  awaited.from.flatMap((id) => {
    const peer = processOf(world, id);
    return peer?.status === 'up' && !linkOf(world, id, self.id).cut && !linkOf(world, self.id, id).cut ? peer : [];
  });

export const flightTime = <P extends ProtocolTypes>(
  world: World<P>,
  from: ProcessId,
  to: ProcessId,
  pick = mean,
): number => pick(timeOf(linkOf(world, from, to)));

export const writeTime = <P extends ProtocolTypes>({ setup }: World<P>, { disk }: Process<P>, pick = mean): number =>
  pick(setup.timing.disk) * disk.slowness;

const mean = ([low, high]: Range): number => (low + high) / 2;
