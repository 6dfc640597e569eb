import type { Act } from '../../../engine/kernel/act';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import { begin } from '../../../engine/kernel/run';
import type { Trace } from '../../../engine/kernel/trace';
import { drawFault, run, tryAct } from '../../shared/test/chaos';
import { dialect } from '../explain/commit/dialect';
import { paxosCommit } from '../model/commit/protocol';
import type { PaxosCommit } from '../model/commit/state';

export type CommitTrace = Trace<PaxosCommit>;

/** A run at its beginning, with this front matter. */
export function begun(fields: Readonly<Record<string, unknown>>): CommitTrace {
  const read = dialect.readSetup(fields);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return begin(paxosCommit, read.value);
}

/** A run with a random group, random requests and random faults. */
export function chaos(seed: number, rulesOff: readonly string[] = []): CommitTrace {
  const dice = diceOf(seed, 'paxos-commit chaos');
  let trace = drawn(dice, seed, rulesOff);
  for (let left = dice.number(4, 24); left > 0; left--) trace = disturbed(dice, trace);
  return trace;
}

export function drawn(dice: Dice, seed: number, rulesOff: readonly string[]): CommitTrace {
  const quorums = rulesOff.includes('quorums-meet') ? 'small' : dice.pick(['majority', 'majority', 'flexible', 'grid']);
  const trace = begun({
    ...{
      participants: dice.pick([1, 2, 3, 3, 3, 4, 7]),
      acceptors: dice.pick([1, 2, 3, 3, 3, 4, 5, 6, 9]),
      quorums,
      seed,
    },
    timing: { latency: '1ms..8ms', disk: dice.pick(['1ms..3ms', '1ms..30ms']) },
    config: { voteTo: dice.pick(['majority', 'all']), direct: dice.pick(['off', 'off', 'on']) },
    rules: Object.fromEntries(rulesOff.map((rule) => [rule, 'off'])),
  });
  const started = run(trace, dice.pick([1, 30]));
  const refusing = dice.isLucky(0.2) ? tryAct(started, ask(dice, started, { type: 'refuse' })) : started;
  return run(
    tryAct(refusing, ask(dice, refusing, { type: 'transfer', amount: 10 })),
    dice.pick([0, 2, 5, 8, 12, 20, 40]),
  );
}

/** Goes on with one random act. */
export function disturbed(dice: Dice, trace: CommitTrace): CommitTrace {
  const request = dice.pick([
    { type: 'transfer', amount: dice.pick([10, 90]) },
    { type: 'refuse' },
    { type: 'read' },
  ] as const);
  const act = dice.isLucky(0.15) ? ask(dice, trace, request) : drawFault(dice, trace, dice.pick(['retry', 'patience']));
  return run(tryAct(trace, act), dice.pick([0, 1, 2, 4, 8, 30, 100]));
}

/** Mostly asks the only participant that can pay. */
function ask(dice: Dice, { setup }: CommitTrace, request: PaxosCommit['request']): Act<PaxosCommit> {
  const { participants } = setup.config;
  const isPaid = request.type === 'transfer' && dice.isLucky(0.9);
  return { type: 'request', process: dice.pick(isPaid ? participants.slice(0, 1) : participants), request };
}
