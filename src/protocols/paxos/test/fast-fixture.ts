import type { Act } from '../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { begin } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { drawFault, run, tryAct } from '../../shared/test/chaos';
import { dialect } from '../explain/fast/dialect';
import { fastPaxos } from '../model/fast/protocol';
import type { FastPaxos } from '../model/fast/state';
import { recoveries } from '../model/fast/state';

export type FastTrace = Trace<FastPaxos>;

/** A run at its beginning, with this front matter. */
export function begun(fields: Readonly<Record<string, unknown>>): FastTrace {
  const read = dialect.readSetup(fields);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return begin(fastPaxos, read.value);
}

/** A run with a random group, random requests and random faults. */
export function chaos(seed: number, rulesOff: readonly string[] = []): FastTrace {
  const dice = diceOf(seed, 'fast-paxos chaos');
  let trace = drawn(dice, seed, rulesOff);
  for (let left = dice.number(6, 30); left > 0; left--) trace = disturbed(dice, trace);
  return trace;
}

export function drawn(dice: Dice, seed: number, rulesOff: readonly string[]): FastTrace {
  const recovery = dice.pick(recoveries);
  const group = dice.isLucky(0.15)
    ? { servers: dice.pick([2, 3, 4, 5]) }
    : { proposers: dice.pick([1, 2, 2, 3]), acceptors: dice.pick([1, 2, 3, 3, 4, 4, 5, 5, 7, 9]) };
  const trace = begun({
    ...{ ...group, seed, quorums: quorumsOf(dice, group.acceptors ?? group.servers, rulesOff) },
    timing: { latency: '1ms..8ms', disk: dice.pick(['1ms..3ms', '1ms..30ms']) },
    config: { recovery, fast: dice.pick([1, 1, 2, 3, 5]) },
    rules: Object.fromEntries(rulesOff.map((rule) => [rule, 'off'])),
  });
  return run(trace, dice.pick([1, 30, 30]));
}

function quorumsOf(dice: Dice, acceptors: number, rulesOff: readonly string[]) {
  if (rulesOff.includes('fast-quorums-meet')) return 'small';
  if (rulesOff.includes('quorums-meet')) return { classic: Math.ceil(acceptors / 2), fast: acceptors };
  // With large classic quorums, fast ones can be smaller.
  return dice.pick(['majority', 'equal', { classic: acceptors, fast: Math.floor(acceptors / 2) + 1 }]);
}

/** Goes on with one random act. Several proposers often start together, because only that can end in a collision. */
export function disturbed(dice: Dice, trace: FastTrace): FastTrace {
  let next = trace;
  if (dice.isLucky(0.3)) for (const id of trace.setup.config.proposers) next = tryAct(next, propose(dice, id));
  else next = tryAct(next, drawFault(dice, trace, 'retry'));
  return run(next, dice.pick([0, 1, 2, 4, 8, 30, 100]));
}

export const propose = (dice: Dice, process: FastPaxos['config']['proposers'][number]): Act<FastPaxos> => ({
  ...{ type: 'request', process, request: { type: 'propose', value: dice.pick(['x', 'y', 'z']) } },
});
