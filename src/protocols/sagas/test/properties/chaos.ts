import { diceOf } from '../../../../engine/kernel/dice';
import { begin } from '../../../../engine/kernel/run';
import type { Trace } from '../../../../engine/kernel/trace';
import { drawFault, mend, run, tryAct } from '../../../shared/test/chaos';
import { readSetup } from '../../explain/setup';
import { protocols } from '../../model/protocol';
import { orderService, type Pattern, type Shop, services } from '../../model/state';

/** Random requests and faults. Then everything is repaired, and has time to finish. */
export function chaos(pattern: Pattern, seed: number, ruleOff?: string): Trace<Shop> {
  const dice = diceOf(seed, pattern);
  const config = { stock: dice.number(2, 20), balance: dice.number(30, 500) };
  const read = readSetup(protocols[pattern], {
    seed,
    config,
    rules: ruleOff === undefined ? {} : { [ruleOff]: 'off' },
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  let trace = run(begin(protocols[pattern], read.value), 5);
  for (let round = 0; round < 80; round++) {
    const amount = dice.number(1, 3);
    const request = dice.pick([{ type: 'read' }, { type: 'take', amount }, { type: 'order', amount }] as const);
    if (dice.isLucky(0.2))
      trace = tryAct(trace, { type: 'request', process: orderService, request: { type: 'order', amount } });
    if (dice.isLucky(0.1)) trace = tryAct(trace, { type: 'request', process: dice.pick(services), request });
    if (dice.isLucky(0.4)) trace = tryAct(trace, drawFault(dice, trace, 'answer'));
    trace = run(round % 10 === 9 ? mend(trace) : trace, dice.number(1, 8));
  }
  return run(trace, 5000);
}
