import type { ProtocolEntry } from '../../../engine/contract/entry';
import { isByHand } from '../../../engine/kernel/by-hand';
import { diskWithout } from '../../../engine/kernel/losses';
import type { ProtocolTypes } from '../../../engine/kernel/protocol';
import type { Process } from '../../../engine/kernel/world';
import type { AnyWorld } from '../../../engine/runs/any-trace';
import { goingOn } from './going-on';
import type { MenuItem } from './menu-items';
import { diskItems, firingItems, forgetActs, lifeItems, moveActs, plainDiskItems } from './process-items';

interface ProcessOffers {
  readonly goOn: ReturnType<typeof goingOn>;
  readonly timers: readonly MenuItem[];
  readonly life: readonly MenuItem[];
  readonly disk: readonly MenuItem[];
  readonly losses: ReturnType<typeof forgetActs>;
  readonly move: ReturnType<typeof moveActs> | null;
}

interface OfferOptions {
  readonly entry: ProtocolEntry;
  readonly isWorkbench: boolean;
  timerName(timer: string): string;
}

/** What the menu of a process offers in every protocol. It leaves out what would change nothing, and what a verb of the card does. */
export function processOffers(
  process: Process<ProtocolTypes>,
  world: AnyWorld,
  { entry, isWorkbench, timerName }: OfferOptions,
): ProcessOffers {
  const { story, protocol } = entry;
  const { stable } = process.disk;
  const isEmpty = JSON.stringify(stable) === JSON.stringify(protocol.emptyStable(world.setup.config));
  const disk = isWorkbench ? diskItems(process) : plainDiskItems(process, world, story);
  const firedByVerb = story.verb?.(process, world)?.fires;
  const move = moveActs(world, process.id);
  // By hand, the user decides when each message arrives.
  const canMove = world.processes.length > 1 && (!isByHand(world) || move.id === 'moveBack');
  return {
    goOn: story.buttons?.survivors?.(world).includes(process.id) ? goingOn(world, entry) : null,
    timers: isByHand(world) && process.status === 'up' ? firingItems(process, timerName, firedByVerb) : [],
    life: lifeItems(process),
    disk: story.place(process, world).isDiskless ? [] : disk.filter(({ id }) => id !== 'wipe' || !isEmpty),
    losses: forgetActs(process, protocol).filter(({ what }) => diskWithout(protocol, stable, { what }) !== stable),
    move: canMove ? move : null,
  };
}
