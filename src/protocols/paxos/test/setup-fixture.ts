import type { Act } from '../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { milliseconds, processId } from '../../../engine/kernel/ids';
import { begin } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import type { Setup } from '../../../engine/kernel/world';
import { drawFault, run, tryAct } from '../../shared/test/chaos';
import { paxos } from '../model/protocol';
import type { Paxos, PaxosConfig } from '../model/state';

/** Proposers, acceptors and learners, in this order. */
export function setupOf(
  counts: readonly [proposers: number, acceptors: number, learners: number],
  { seed = 1, ...change }: Partial<PaxosConfig> & { readonly seed?: number } = {},
  rulesOff: readonly string[] = [],
): Setup<Paxos> {
  const kinds = (['proposer', 'acceptor', 'learner'] as const).flatMap((kind, i) =>
    Array.from({ length: counts[i] ?? 0 }, (_, j) => ({ kind, name: `${kind.charAt(0).toUpperCase()}${j + 1}` })),
  );
  const processes = kinds.map((each, i) => ({ ...each, id: processId(i + 1) }));
  const idsOf = (kind: string) => processes.filter((each) => each.kind === kind).map(({ id }) => id);
  const config: PaxosConfig = {
    ...{ proposers: idsOf('proposer'), acceptors: idsOf('acceptor'), learners: idsOf('learner') },
    ...{ quorums: { type: 'majority' }, told: 1, patience: 'random', main: null, ahead: false, timeout: 60, ...change },
  };
  return {
    ...{ protocol: 'paxos', seed, config, start: 'all', rulesOff },
    processes: processes.map((each) => ({ ...each, stable: paxos.emptyStable(config) })),
    timing: { latency: [milliseconds(1), milliseconds(8)], disk: [milliseconds(1), milliseconds(3)] },
  };
}

type PaxosTrace = Trace<Paxos>;
/** A run with a random group, random requests and random faults. */
export function chaos(seed: number, rulesOff: readonly string[] = []): PaxosTrace {
  const dice = diceOf(seed, 'paxos chaos');
  const acceptors = dice.pick([1, 3, 3, 3, 4, 5]);
  const quorums = dice.pick([
    { type: 'majority' },
    { type: 'sizes', promise: acceptors, accept: 1 },
    ...(acceptors === 4 ? [{ type: 'grid', columns: 2 } as const] : []),
  ] as const);
  const setup = setupOf(
    [dice.pick([2, 2, 3]), acceptors, dice.pick([1, 2])],
    { seed, quorums, told: dice.pick([0, 1, 2]) },
    rulesOff,
  );
  let trace = run(begin(paxos, setup), 1);
  for (let left = dice.number(6, 30); left > 0; left--) {
    trace = tryAct(trace, dice.isLucky(0.3) ? propose(dice, trace) : drawFault(dice, trace, 'retry'));
    trace = run(trace, dice.pick([0, 1, 2, 4, 8, 30]));
  }
  return trace;
}

const propose = (dice: Dice, { setup }: PaxosTrace): Act<Paxos> => ({
  ...{ type: 'request', process: dice.pick(setup.config.proposers) },
  request: { type: 'propose', value: dice.pick(['x', 'y', 'z']) },
});
