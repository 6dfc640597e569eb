import type { Act } from './act';
import { duration, type ProcessId } from './ids';
import type { ProtocolTypes } from './protocol';
import { type Link, positionOf, type Range, type Timing, type World } from './world';

/** How long a message takes on a link. Two kinds of acts change that: one sets the latency, and one multiplies it. */
export const timeOf = <P extends ProtocolTypes>({ latency: [low, high], slowness }: Link<P>): Range => [
  duration(Math.round(low * slowness)),
  duration(Math.round(high * slowness)),
];

/** The range that spans the links between two groups of processes. */
export function timeBetween<P extends ProtocolTypes>(
  world: World<P>,
  some: readonly ProcessId[],
  others: readonly ProcessId[],
): Range {
  const ends = some.flatMap((from) => others.flatMap((to) => (from === to ? [] : timeOf(linkOf(world, from, to)))));
  return [duration(Math.min(...ends)), duration(Math.max(...ends))];
}

export const linkOf = <P extends ProtocolTypes>(world: World<P>, from: ProcessId, to: ProcessId): Link<P> =>
  world.links[positionOf(world, from)]?.[positionOf(world, to)] as Link<P>;

export const hasUsualLatency = <P extends ProtocolTypes>({ latency }: Link<P>, timing: Timing): boolean =>
  latency[0] === timing.latency[0] && latency[1] === timing.latency[1];

export const hasUsualLoss = <P extends ProtocolTypes>({ loss }: Link<P>, timing: Timing): boolean =>
  loss === (timing.loss ?? 0);

/** The acts that give every link and disk the timing of the setup again. Empty if they all have it. */
export function timingResets<P extends ProtocolTypes>({
  processes,
  links,
  setup: { timing },
}: World<P>): readonly Act<P>[] {
  const acts: Act<P>[] = [];
  for (const [i, { id: from, disk }] of processes.entries()) {
    if (disk.slowness !== 1) acts.push({ type: 'slowDisk', process: from, factor: 1 });
    for (const [j, { id: to }] of processes.entries()) {
      const link = links[i]?.[j];
      if (j <= i || link === undefined) continue;
      if (!hasUsualLatency(link, timing)) acts.push({ type: 'latency', from, to, range: timing.latency });
      if (!hasUsualLoss(link, timing)) acts.push({ type: 'loss', from, to, share: timing.loss ?? 0 });
      if (link.slowness !== 1) acts.push({ type: 'slowLink', from, to, factor: 1 });
    }
  }
  return acts;
}

/** Whether the latency of each of its links is longer than any in the setup. */
export function isFar<P extends ProtocolTypes>(world: World<P>, id: ProcessId): boolean {
  const own = positionOf(world, id);
  const links = world.links[own] ?? [];
  return links.length > 1 && links.every(({ latency }, i) => i === own || latency[0] > world.setup.timing.latency[1]);
}
