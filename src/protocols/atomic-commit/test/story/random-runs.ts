import { seedsOf } from '../../../../../test/share';
import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { mend, run, tryAct, withOneWayCuts } from '../../../shared/test/chaos';
import { type CommitTrace, chaos } from '../properties/chaos';
import { allVariants } from '../properties/setups';

/** The random runs of all variants, which the tests of the story share. */
export const random = allVariants.flatMap((variant) =>
  seedsOf(210, 0).map((seed) => {
    const trace = chaos(variant, seed, { faults: seed % 3 === 0 ? 'all' : 'crashes' });
    return seed % 6 === 1 ? withOneWayTransfer(diceOf(seed, variant), trace) : trace;
  }),
);

/** One more transfer, during which links break in one direction. */
function withOneWayTransfer(dice: Dice, trace: CommitTrace): CommitTrace {
  const { coordinator, participants } = trace.setup.config;
  const request = { type: 'transfer', amount: 1, payer: dice.pick(participants) } as const;
  const asked = tryAct(run(mend(trace), 300), { type: 'request', process: coordinator, request });
  return run(withOneWayCuts(dice, run(asked, dice.number(0, 30))), dice.pick([5, 50, 150, 500]));
}
