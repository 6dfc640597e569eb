import type { Act } from '../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { begin } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { isRunning, type Setup } from '../../../engine/kernel/world';
import { drawFault, run, tryAct } from '../../shared/test/chaos';
import { readSetup } from '../explain/multi/setup';
import { multiPaxos } from '../model/multi/protocol';
import type { MultiPaxos } from '../model/multi/state';

type MultiTrace = Trace<MultiPaxos>;

/** Servers with all roles, or processes with one role each, and any kind of quorums. */
function drawSetup(dice: Dice, seed: number, rulesOff: readonly string[]): Setup<MultiPaxos> {
  const read = readSetup({
    ...dice.pick([{ servers: 3 }, { servers: 3 }, { servers: 5 }, { acceptors: 3 }, { acceptors: 4, learners: 0 }]),
    quorums: rulesOff.includes('quorums-meet') ? 'small' : dice.pick(['majority', 'majority', 'flexible', 'grid']),
    ...{ seed, timing: { latency: '2ms..10ms', disk: '1ms..4ms' } },
    config: { prepares: seed % 4 === 0 ? 'always' : 'once' },
    rules: Object.fromEntries(rulesOff.map((rule) => [rule, 'off'])),
  });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

export const leaders = ({ head: { world } }: MultiTrace) =>
  world.processes.filter(isRunning).filter(({ state }) => state.value === 'leading');

/** A run with random requests to the leader and random faults. */
export function chaos(seed: number, rulesOff: readonly string[] = []): MultiTrace {
  const dice = diceOf(seed, 'multi-paxos chaos');
  let trace = run(begin(multiPaxos, drawSetup(dice, seed, rulesOff)), 400);
  for (let left = dice.number(8, 40); left > 0; left--) {
    trace = tryAct(trace, dice.isLucky(0.5) ? propose(dice, trace) : drawFault(dice, trace, 'silence'));
    trace = run(trace, dice.pick([0, 0, 1, 3, 10, 30, 300]));
  }
  return trace;
}

function propose(dice: Dice, trace: MultiTrace): Act<MultiPaxos> | null {
  const found = dice.isLucky(0.1) ? trace.setup.processes : leaders(trace);
  const request = { type: 'propose', value: `v${dice.number(1, 99)}` } as const;
  return found.length === 0 ? null : { type: 'request', process: dice.pick(found.map(({ id }) => id)), request };
}
