import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { begin, runTo } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { run, tryAct } from '../../../shared/test/chaos';
import { service } from '../../model/protocol';
import type { ServiceSafetyRule } from '../../model/rules';
import type { Service } from '../../model/state';
import { drawCall, drawFault, themes } from './possible-acts';
import { drawSetup, type Trait, traits } from './setups';

export type Run = Trace<Service>;

/** This many runs share their setup and their first election, which would take a third of the time. */
const runsPerSetup = 10;

export interface Choice {
  readonly from: number;
  readonly count: number;
  readonly rulesOff?: readonly ServiceSafetyRule[];
  /** By default, the traits take turns. */
  readonly trait?: Trait;
  readonly safeTruncation?: boolean;
}

/** Runs with random calls and faults. A seed alone determines its run. */
export function* randomRuns({
  from,
  count,
  rulesOff = [],
  trait,
  safeTruncation = false,
}: Choice): Generator<{ seed: number; trace: Run }> {
  let start: Run | null = null;
  for (let seed = from; seed < from + count; seed++) {
    const group = Math.floor(seed / runsPerSetup);
    if (start === null || seed % runsPerSetup === 0) {
      const setup = drawSetup(diceOf(group, 'setup'), group, trait ?? traits[group % traits.length] ?? 'plain');
      start = run(begin(service, { ...setup, config: { ...setup.config, safeTruncation }, rulesOff }), 800);
    }
    yield { seed, trace: shaken(start, diceOf(seed, 'chaos')) };
  }
}

function shaken(start: Run, dice: Dice): Run {
  const theme = dice.isLucky(0.3) ? themes.anything : dice.pick<readonly string[]>(Object.values(themes));
  let trace = start;
  const steps = (most: number): Run => runTo(trace, trace.steps.length + dice.number(0, most));
  for (let rounds = dice.number(2, 5); rounds > 0; rounds--) {
    for (let calls = dice.number(1, 5); calls > 0; calls--) {
      trace = tryAct(trace, drawCall(dice, trace.head.world, theme));
      trace = steps(dice.pick([1, 6, 20]));
    }
    trace = drawFault(dice, trace.head.world).reduce(tryAct, trace);
    trace = dice.isLucky(0.6) ? steps(12) : run(trace, dice.number(100, 3000));
  }
  return trace;
}
