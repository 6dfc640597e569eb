import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import type { ProtocolTypes } from '../../../../engine/kernel/protocol';
import { advanceTo, begin } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { toArray } from '../../../../engine/kernel/vector';
import type { Setup } from '../../../../engine/kernel/world';
import { run, tryAct, withOneWayCuts } from '../../../shared/test/chaos';

type Prepare<P extends ProtocolTypes> = (dice: Dice, setup: Setup<P>) => Setup<P>;

/** Every second run keeps its acts, but begins with prepared disks, and gets cuts in one direction. */
export function varied<P extends ProtocolTypes>(seed: number, trace: Trace<P>, prepare: Prepare<P>): Trace<P> {
  if (seed % 2 === 1) return trace;
  const dice = diceOf(seed, 'varied');
  let other = begin(trace.protocol, prepare(dice, trace.setup));
  for (const { at, act } of toArray(trace.interventions)) {
    other = tryAct(at > other.head.world.now ? advanceTo(other, at) : other, act);
    if (dice.isLucky(0.12)) other = withOneWayCuts(dice, other);
  }
  return run(other, dice.pick([1, 30, 200]));
}

/** Some acceptors have promised a ballot that no proposer remembers. */
export const withPromises = <P extends ProtocolTypes>(dice: Dice, setup: Setup<P>): Setup<P> => ({
  ...setup,
  processes: setup.processes.map((each) => ({
    ...each,
    stable: { ...(each.stable as object), promised: dice.pick([0, 0, 4, 7]) },
  })),
});
