import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { begin } from '../../../../engine/kernel/run';
import { mend, run, tryAct, withOneWayCuts } from '../../../shared/test/chaos';
import { append } from '../../model/log';
import { safetyRules } from '../../model/rules';
import { begun, disturbed, type RaftTrace } from '../properties/chaos';
import { type Told, toldRun } from './told-run';

/** Longer runs are not continued. */
const longest = 1200;

/** Many runs with random acts. Most continue an earlier one, so that only their new steps must be told. */
export function* randomRuns(seed: number, count: number, config = {}): Generator<Told> {
  const dice = diceOf(seed, 'raft story');
  let known: readonly Told[] = [];
  for (let made = 0; made < count; made++) {
    const earlier = known.length < 4 || dice.isLucky(0.08) ? null : dice.pick(known);
    const rulesOff = dice.isLucky(0.3) ? [dice.pick(safetyRules)] : [];
    let trace = earlier?.trace ?? withSomeDisks(dice, begun(dice, seed + made, rulesOff, undefined, config));
    // Without repairs, too few servers would be left.
    if (dice.isLucky(0.3)) trace = run(mend(trace), 400);
    if (dice.isLucky(0.15)) trace = run(withOneWayCuts(dice, trace), dice.pick([0, 300, 900]));
    for (let acts = dice.number(1, 6); acts > 0; acts--) trace = disturbed(dice, trace);
    const told = toldRun(trace, earlier);
    yield told;
    known = [...known, told].filter((each) => each.trace.steps.length < longest).slice(-8);
  }
}

/**
 * Half of the runs begin with the disks of a cluster that has had two terms. A majority has the committed entries of the first. Its
 * leader can have more, and so can the leader of the second.
 */
function withSomeDisks(dice: Dice, trace: RaftTrace): RaftTrace {
  const { setup } = trace;
  const { voters } = setup.config.members;
  if (voters.length < 3 || dice.isLucky(0.5)) return trace;
  const [first, ...others] = dice.isLucky(0.5) ? voters : voters.toReversed();
  const committed = dice.number(1, 3);
  const processes = setup.processes.map((each) => {
    if (!voters.includes(each.id)) return each;
    const isOld = each.id === first;
    const length = committed + (isOld ? dice.number(0, 3) : 0);
    const terms = [...Array.from({ length }, () => 1), ...(each.id === others[0] && dice.isLucky(0.5) ? [2] : [])];
    const log = terms.reduce((all, term) => append(all, { term, command: { type: 'none' } }), each.stable.log);
    return {
      ...each,
      stable: { ...each.stable, log, term: isOld ? 1 : 2, votedFor: (isOld ? first : others[0]) ?? null },
    };
  });
  return run(begin(trace.protocol, { ...setup, processes }), 400);
}

/** Runs in which servers also lose their disks. Then Raft promises nothing, but the page must still tell the truth. */
export function* forgetfulRuns(seed: number, count: number): Generator<RaftTrace> {
  for (let made = 0; made < count; made++) {
    const dice = diceOf(seed + made, 'raft forgetful');
    let trace = begun(dice, seed + made, []);
    for (let acts = dice.number(3, 12); acts > 0; acts--) {
      trace = disturbed(dice, trace);
      const ids = trace.setup.processes.map(({ id }) => id).filter(() => dice.isLucky(0.5));
      if (!dice.isLucky(0.3)) continue;
      for (const process of ids) trace = tryAct(trace, { type: 'wipe', process });
      for (const process of ids) trace = tryAct(trace, { type: 'start', process });
      trace = run(trace, dice.pick([0, 10, 100, 400]));
    }
    yield trace;
  }
}
