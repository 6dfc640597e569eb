import type { Act } from '../../../../engine/kernel/act';
import type { InFlight } from '../../../../engine/kernel/agenda';
import { type Dice, diceOf } from '../../../../engine/kernel/dice';
import { instant, type ProcessId } from '../../../../engine/kernel/ids';
import { inFlight } from '../../../../engine/kernel/intervene';
import type { Protocol } from '../../../../engine/kernel/protocol';
import { begin, extend } from '../../../../engine/kernel/run';
import type { Step, Trace } from '../../../../engine/kernel/trace';
import { last } from '../../../../engine/kernel/vector';
import type { Process } from '../../../../engine/kernel/world';
import { run, tryAct } from '../../../shared/test/chaos';
import { coordinatorId } from '../../explain/dialect/setup-reader';
import { threePhaseCommit, twoPhaseCommit } from '../../model/protocol';
import type { AtomicCommit, Variant } from '../../model/state';
import { drawSetup } from './setups';

export type CommitTrace = Trace<AtomicCommit>;
type CommitAct = Act<AtomicCommit>;
type Choice = readonly [weight: number, draw: () => CommitAct | null];

/**
 * The faults in a run. `coordinator`: one crash of the coordinator. `crashes`: any process crashes and restarts, but the
 * network is reliable (Skeen's model). `all`: also lost, duplicated and late messages, partitions, pauses, slow disks and
 * wrong clocks.
 */
export type FaultModel = 'none' | 'coordinator' | 'crashes' | 'all';

export interface ChaosOptions {
  readonly faults: FaultModel;
  readonly rulesOff?: readonly string[];
}

export const protocolOf = (variant: Variant): Protocol<AtomicCommit> =>
  variant.startsWith('presumed') ? twoPhaseCommit : threePhaseCommit;

/** A run with a random setup, random transfers and random faults. Most faults happen at critical moments. */
export function chaos(
  variant: Variant,
  seed: number,
  { faults, rulesOff = [] }: ChaosOptions,
  protocol = protocolOf(variant),
): CommitTrace {
  const dice = diceOf(seed, 'commit chaos');
  let trace = advance(begin(protocol, drawSetup(dice, seed, variant, rulesOff)), 20);
  for (let transfers = dice.pick([1, 1, 2, 2, 3, 5]); transfers > 0; transfers--) {
    if (faults !== 'none' && dice.isLucky(0.2)) trace = tryAct(trace, drawInability(dice, trace));
    trace = tryAct(trace, drawTransfer(dice, trace));
    const most = faults === 'none' ? 0 : faults === 'coordinator' ? 1 : 6;
    for (let left = dice.number(Math.min(1, most), most); left > 0; left--) {
      trace = advanceToMoment(trace, dice);
      const isTotal = faults !== 'coordinator' && dice.isLucky(0.1);
      trace = isTotal ? totalFailure(trace, dice) : tryAct(trace, drawFault(dice, trace, faults));
    }
    trace = advance(trace, dice.number(0, 200));
  }
  return trace;
}

const drawTransfer = (dice: Dice, { setup }: CommitTrace): CommitAct => ({
  type: 'request',
  process: coordinatorId,
  request: {
    type: 'transfer',
    amount: dice.number(1, 5),
    payer: dice.pick(setup.config.participants),
  },
});
const drawInability = (dice: Dice, { setup }: CommitTrace): CommitAct => ({
  type: 'request',
  process: dice.pick(setup.config.participants),
  request: { type: dice.pick(['refuse', 'fail', 'begin'] as const) },
});

/** Runs a number of steps. Stops early if nothing happens for a second. */
function advance(trace: CommitTrace, steps: number): CommitTrace {
  let longest = trace;
  for (let i = 0; i < steps; i++) {
    const next = extend(longest, longest.head.world.now + 1_000_000);
    if (next === null) return longest;
    longest = next;
  }
  return longest;
}

/** Runs a few steps, or until a step writes, sends or decides something. */
function advanceToMoment(trace: CommitTrace, dice: Dice): CommitTrace {
  if (dice.isLucky(0.3)) return advance(trace, dice.number(0, 40));
  const wanted = dice.pick<(step: Step<AtomicCommit>) => boolean>([
    ({ effects }) => effects.some(({ type }) => type === 'persist'),
    ({ effects }) => effects.some(({ type }) => type === 'reach'),
    ({ occurrence }) => occurrence.type === 'event' && occurrence.event.kind === 'synced',
    ({ effects }) => effects.some((effect) => effect.type === 'send' && decisive.includes(effect.message.type)),
  ]);
  let longest = advance(trace, dice.number(0, 3));
  const limit = instant(longest.head.world.now + 400_000);
  for (let next = extend(longest, limit); next !== null; next = extend(longest, limit)) {
    longest = next;
    const step = last(longest.steps);
    if (step !== undefined && wanted(step) && dice.isLucky(0.5)) return longest;
  }
  return longest;
}
const decisive: readonly string[] = [
  'QUERY-TO-COMMIT',
  'CanCommit',
  'COMMIT',
  'ROLLBACK',
  'PreCommit',
  'doCommit',
  'Abort',
  'VOTE',
  'ACKNOWLEDGMENT',
];

/** All processes crash one after another. Some gaps are long enough for the survivors to notice. Then some come back. */
function totalFailure(trace: CommitTrace, dice: Dice): CommitTrace {
  let longest = trace;
  const act = (type: 'crash' | 'start', process: ProcessId): void => {
    longest = tryAct(longest, { type, process });
    longest = run(longest, dice.pick([0, 2, 10, 110, 130]));
  };
  const ids = trace.setup.processes.map(({ id }) => id);
  const alive = () => longest.head.world.processes.filter(({ status }) => status === 'up');
  while (alive().length > 0) act('crash', dice.pick(alive()).id);
  for (let back = dice.number(0, ids.length); back > 0; back--) act('start', dice.pick(ids));
  return longest;
}

function drawFault(dice: Dice, trace: CommitTrace, faults: FaultModel): CommitAct | null {
  if (faults === 'coordinator') return { type: 'crash', process: coordinatorId };
  return dice.weighted(
    faults === 'crashes' ? crashes(dice, trace) : [...crashes(dice, trace), ...others(dice, trace)],
  )();
}

function crashes(dice: Dice, { head: { world } }: CommitTrace): readonly Choice[] {
  const where = (fits: (process: Process<AtomicCommit>) => boolean) => world.processes.filter(fits).map(({ id }) => id);
  const up = where(({ status }) => status === 'up');
  const down = where(({ status }) => status === 'down');
  return [
    [4, () => (up.includes(coordinatorId) ? { type: 'crash', process: coordinatorId } : null)],
    [4, () => (up.length === 0 ? null : { type: 'crash', process: dice.pick(up) })],
    [down.length > 0 ? 5 : 0, () => ({ type: 'start', process: dice.pick(down) })],
  ];
}

const nameOf = ({ parcel }: InFlight<AtomicCommit>): string =>
  parcel.type === 'message' ? parcel.message.type : parcel.type;

function others(dice: Dice, { head: { world } }: CommitTrace): readonly Choice[] {
  const ids = world.processes.map(({ id }) => id);
  const one = ids.filter(() => dice.isLucky(0.5));
  const message = (act: (message: number) => CommitAct) => () => {
    const flying = inFlight(world);
    if (flying.length === 0) return null;
    // First draw a message type. Otherwise a broadcast would hide a single vote.
    const name = dice.pick([...new Set(flying.map(nameOf))]);
    return act(dice.pick(flying.filter((each) => nameOf(each) === name)).id);
  };
  const isCut = world.links.some((row) => row.some(({ cut }) => cut));
  const paused = world.processes.filter(({ status }) => status === 'paused').map(({ id }) => id);
  return [
    [3, message((id) => ({ type: 'drop', message: id as never }))],
    [3, message((id) => ({ type: 'duplicate', message: id as never }))],
    [2, message((id) => ({ type: 'delay', message: id as never, by: dice.number(1, 300) * 1000 }))],
    [2, () => ({ type: 'partition', groups: [one, ids.filter((id) => !one.includes(id))] })],
    [isCut ? 4 : 0, () => ({ type: 'heal', who: [] })],
    [1, () => ({ type: 'die', process: dice.pick(ids) })],
    [1, () => ({ type: 'pause', process: dice.pick(ids) })],
    [paused.length > 0 ? 4 : 0, () => ({ type: 'resume', process: dice.pick(paused) })],
    [1, () => ({ type: 'slowDisk', process: dice.pick(ids), factor: dice.pick([0.1, 10, 40]) })],
    [1, () => ({ type: 'skew', process: dice.pick(ids), factor: dice.pick([0.1, 0.3, 3]) })],
  ];
}
