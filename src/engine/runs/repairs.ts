import { lifeOf, type Story } from '../contract/story';
import type { Act } from '../kernel/act';
import type { ProtocolTypes } from '../kernel/protocol';
import { hasCutLink } from '../kernel/world';
import type { AnyWorld } from './any-trace';

/** The acts of "Restore all", except those for slow links and disks. The network heals first, so that no process starts behind a cut. */
export function repairs(
  world: AnyWorld,
  { members }: Pick<Story<ProtocolTypes>, 'members'>,
): readonly Act<ProtocolTypes>[] {
  const acts: Act<ProtocolTypes>[] = hasCutLink(world) ? [{ type: 'heal', who: [] }] : [];
  const { start, processes } = world.setup;
  for (const [i, process] of world.processes.entries()) {
    if (members?.isRemoved(world, process.id)) continue;
    const life = lifeOf(process);
    // Any other process that is off is about to boot, or is one that the user adds later.
    const needsStart = start === 'none' && processes[i]?.waitsBeside === undefined;
    if (life === 'down' || (life === 'off' && needsStart)) acts.push({ type: 'start', process: process.id });
    if (life === 'paused') acts.push({ type: 'resume', process: process.id });
  }
  return acts;
}
