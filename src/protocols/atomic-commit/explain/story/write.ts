import type { ProcessId } from '../../../../engine/kernel/ids';
import { nameIn, processOf, type World } from '../../../../engine/kernel/world';
import type { AtomicCommit } from '../../model/state';
import { coordinatorId } from '../dialect/setup-reader';

/** Moves money from the chosen participant, or from the first. */
export function write(world: World<AtomicCommit>, to: ProcessId | null): string | null {
  if (processOf(world, coordinatorId)?.status !== 'up') return null;
  const payer = to === null || to === coordinatorId ? 'P1' : nameIn(world, to);
  return `${nameIn(world, coordinatorId)} transfer 10 from ${payer}`;
}
