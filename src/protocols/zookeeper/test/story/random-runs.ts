import type { Act } from '../../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { instant } from '../../../../engine/kernel/ids';
import { begin, extend } from '../../../../engine/kernel/run';
import type { Setup } from '../../../../engine/kernel/world';
import { withOneWayCuts } from '../../../shared/test/chaos';
import { zookeeper } from '../../model/protocol';
import { safetyRules } from '../../model/rules';
import type { ZooKeeper } from '../../model/state';
import { epoch } from '../../model/zxid';
import { advanceUntil, mustIntervene, reaching, type ZooKeeperTrace } from '../properties/chaos';
import { diskOf, drawEnsemble } from '../properties/ensembles';
import { drawActs, drawTakeover } from '../properties/possible-acts';
import { type Told, toldRun } from './told-run';

/** Longer runs are not continued. */
const longest = 500;
const longestWait = 3_000_000;

interface Drawn {
  readonly trace: ZooKeeperTrace;
  readonly told: () => Told;
}

/**
 * Many runs with random acts. Most continue an earlier one, so that only their new steps must be told.
 * Only the last `wanted` are told, and those that they continue. `oddShare` of the runs also get cuts in one direction, or a disk from
 * another cluster.
 */
export function* randomRuns(seed: number, count: number, { wanted = count, oddShare = 0 } = {}): Generator<Told> {
  const [dice, odd] = [diceOf(seed, 'story'), diceOf(seed, 'odd story')];
  let known: readonly Drawn[] = [];
  for (let made = 0; made < count; made++) {
    const earlier = known.length < 4 || dice.isLucky(0.02) ? null : dice.pick(known);
    const isOdd = odd.isLucky(earlier === null ? 3 * oddShare : oddShare);
    const trace =
      earlier === null
        ? newRun(dice, seed + made, isOdd ? odd : null)
        : continued(isOdd ? withOneWayCuts(odd, earlier.trace) : earlier.trace, dice);
    let told: Told | undefined;
    const drawn: Drawn = { trace, told: () => (told ??= toldRun(trace, earlier?.told())) };
    if (made >= count - wanted) yield drawn.told();
    known = [...known, drawn].filter((each) => each.trace.steps.length < longest).slice(-8);
  }
}

function newRun(dice: Dice, seed: number, odd: Dice | null): ZooKeeperTrace {
  const setup = { ...drawEnsemble(dice, seed), rulesOff: dice.isLucky(0.3) ? [dice.pick(safetyRules)] : [] };
  const begun = begin(zookeeper, odd === null ? setup : withForeignDisk(odd, setup));
  const started = drawTakeover(dice, begun.head.world, setup.config).reduce(mustIntervene, begun);
  return advanceUntil(started, reaching('serving'), instant(longestWait));
}

/** One voter has run alone and the others are new, or it has promised an epoch that the others have not heard of. */
function withForeignDisk(dice: Dice, setup: Setup<ZooKeeper>): Setup<ZooKeeper> {
  const [own, wasAlone] = [dice.pick(setup.config.voters), dice.isLucky(0.6)];
  const processes = setup.processes.map((each) => {
    if (wasAlone)
      return {
        ...each,
        stable: diskOf(
          each.id === own
            ? [
                [0, 1],
                [0, 2],
              ]
            : [],
        ),
      };
    return each.id === own ? { ...each, stable: { ...each.stable, acceptedEpoch: epoch(9) } } : each;
  });
  return { ...setup, processes };
}

/** Half of the runs only go on, so that elections and writes can finish. */
function continued(earlier: ZooKeeperTrace, dice: Dice): ZooKeeperTrace {
  const { world } = earlier.head;
  const acts = dice.isLucky(0.5) ? [] : drawActs(dice, world, world.setup.config, []);
  const isTelling = (act: Act<ZooKeeper>): boolean => act.type !== 'slowDisk' || act.factor > 1;
  let trace = acts.filter(isTelling).reduce(mustIntervene, earlier);
  for (let left = dice.number(1, 40); left > 0; left--)
    trace = extend(trace, trace.head.world.now + longestWait) ?? trace;
  return trace;
}
