import { isDeepStrictEqual } from 'node:util';
import { mostOfEach } from '../engine/checker/moves';
import { smallSetup, trialFor } from '../engine/checker/question';
import type { Model, Plan } from '../engine/contract/model';
import { faultsOf } from '../engine/findings/check-words';
import type { ProtocolTypes } from '../engine/kernel/protocol';
import { cutScenario } from '../engine/scenario/front-matter';
import type { Script } from '../engine/scenario/script';
import type { CheckRequest } from './check-arguments';

type Source = Parameters<typeof cutScenario>[0];

/** Where to search for a counterexample again: in the trial that has found it, or else with as many faults as it has. */
export interface Hint {
  readonly trial?: Plan<ProtocolTypes>;
  readonly options?: Pick<CheckRequest, 'faults' | 'slowWrites' | 'more'>;
}

const verbsOfFault = {
  ...{ crashes: ['crash', 'die', 'restart'], restarts: ['start', 'restart'], losses: ['drop'] },
  ...{ copies: ['duplicate'], cuts: ['partition', 'regroup', 'isolate', 'cut'] },
};

/** Null unless the file expects a broken invariant. Without faults, such a file would seem to be harmless. */
export function hintIn(source: Source, script: Script<ProtocolTypes>, model: Model): Hint | null {
  const { commands } = script;
  if (!commands.some((each) => each.verb === 'expect' && each.expected.type === 'invariant' && !each.expected.holds))
    return null;
  const trial = trialIn(source, script, model);
  if (trial) return { trial };
  const counted = faultsOf(model).filter((fault) => fault !== 'slowWrites');
  const faults = counted.map((fault) => {
    const own = commands.filter(({ verb }) => verbsOfFault[fault].includes(verb));
    return [fault, Math.min(mostOfEach, own.flatMap((each): unknown => ('who' in each ? each.who : each)).length)];
  });
  const timers = commands.some(({ verb }) => verb === 'skew') ? 'anyTime' : 'inTime';
  const isSlow = commands.some((each) => each.verb === 'slow' && each.part === 'disk' && each.factor > 1);
  return { options: { faults: Object.fromEntries(faults), slowWrites: isSlow ? 1 : null, more: { timers } } };
}

/** The trial with this cluster, of the rule that the file names. Whoever turns that rule on again wants the same search. */
function trialIn(source: Source, { entry, setup }: Script<ProtocolTypes>, model: Model): Hint['trial'] {
  const cut = cutScenario(source);
  const rules = Object.keys((cut.ok && cut.parts.fields.rules) || {});
  const clusterOf = ({ processes, config }: typeof setup) => [processes, config];
  return [null, ...model.goals.map(({ id }) => id)]
    .flatMap((goal) => trialFor(model, rules, goal) ?? [])
    .find((trial) => {
      const small = smallSetup(entry, model, trial, setup.rulesOff);
      return small.ok && isDeepStrictEqual(clusterOf(small.value), clusterOf(setup));
    });
}
