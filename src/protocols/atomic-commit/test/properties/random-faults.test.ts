import { describe, expect, it } from 'vitest';
import { isFullRun, seedsOf } from '../../../../../test/share';
import { inFlight } from '../../../../engine/kernel/intervene';
import { extend, replay, worldAt } from '../../../../engine/kernel/run';
import { toArray } from '../../../../engine/kernel/vector';
import { processOf } from '../../../../engine/kernel/world';
import { coordinatorId } from '../../explain/dialect/setup-reader';
import { placeOf } from '../../model/processes';
import type { Variant } from '../../model/state';
import { threePhaseVariants, twoPhaseVariants } from '../../model/variants';
import { type CommitTrace, chaos, type FaultModel, protocolOf } from './chaos';
import { blockedIn, brokenIn, doubtful, recovered, undone, unrepaired } from './verdict';

const seedsPerVariant = 700;
/** Every 25th run is also replayed from its setup and acts. */
const replayEvery = 25;

function runAll(variant: Variant, faults: FaultModel, seeds: number, judge: (trace: CommitTrace) => readonly string[]) {
  const reached = new Set<string>();
  for (const seed of seedsOf(seeds)) {
    const trace = chaos(variant, seed, { faults });
    const problems = judge(trace);
    if (problems.length > 0) expect.fail(`${variant}, seed ${seed}: ${problems.join('; ')}`);
    for (const { milestone } of toArray(trace.milestones)) reached.add(milestone);
    if (seed % replayEvery === 0) expect(toArray(replay(trace).steps)).toEqual(toArray(trace.steps));
  }
  return reached;
}

const keepsAndRecovers = (trace: CommitTrace): readonly string[] => {
  const broken = brokenIn(trace);
  const after = recovered(trace);
  return [...broken, ...brokenIn(after), ...undone(after)];
};

describe('two-phase commit with all faults', () => {
  it.each(twoPhaseVariants)('%s keeps its invariants, and all processes decide after a repair', (variant) => {
    const reached = runAll(variant, 'all', seedsPerVariant, keepsAndRecovers);
    const wanted = protocolOf(variant).milestones.filter((name) => name !== 'answered');
    if (isFullRun) expect([...reached]).toEqual(expect.arrayContaining([...wanted]));
  });
});

describe('blocking in two-phase commit', () => {
  it.each(twoPhaseVariants)('%s: a participant that stays in doubt is blocked until a repair', (variant) => {
    let blocked = 0;
    runAll(variant, 'crashes', seedsPerVariant, (trace) => {
      const quiet = untilQuiet(trace);
      const later = unrepaired(trace);
      const early = blockedIn(quiet);
      if (early.some((name) => !doubtful(later).includes(name)))
        return [`${early} were blocked, and ${doubtful(later)} later`];
      const muchLater = unrepaired(later);
      blocked += blockedIn(later).length;
      const isSame =
        doubtful(later).join() === blockedIn(later).join() && blockedIn(later).join() === blockedIn(muchLater).join();
      return isSame ? [] : [`in doubt ${doubtful(later)}, blocked ${blockedIn(later)}, later ${blockedIn(muchLater)}`];
    });
    if (isFullRun) expect(blocked).toBeGreaterThan(100);
  });
});

describe('three-phase commit', () => {
  it('(Skeen) keeps its invariants if processes only crash, and decides once all have restarted', () => {
    const reached = runAll('skeen', 'crashes', seedsPerVariant, keepsAndRecovers);
    if (isFullRun) expect([...reached]).toEqual(expect.arrayContaining(['preCommitted', 'backupElected']));
  });

  it.each(threePhaseVariants)('(%s) does not block when the coordinator dies', (variant) => {
    runAll(variant, 'coordinator', seedsPerVariant, (trace) => undone(unrepaired(trace)));
  });

  it('(book) errs if the coordinator crashes in its second phase, and only then', () => {
    const broken = (trace: CommitTrace): boolean => brokenIn(trace).includes('uniform-agreement');
    // Such runs are rare, so this test takes all seeds.
    const seeds = Array.from({ length: seedsPerVariant }, (_, i) => i + 1);
    const runs = seeds.map((seed) => unrepaired(chaos('book', seed, { faults: 'coordinator' })));
    const bad = runs.filter(broken);
    expect(bad.length).toBeGreaterThan(10);
    // Only some participants had PreCommit, or one could not execute and the others did not know it yet.
    expect(['preCommit', 'aborting', 'aborted']).toEqual(expect.arrayContaining(bad.map(whereItDied)));
  });

  it.each(threePhaseVariants)('(%s) errs in partitions and with lost messages', (variant) => {
    const errs = (_: unknown, i: number): boolean =>
      brokenIn(unrepaired(chaos(variant, i + 1, { faults: 'all' }))).length > 0;
    expect(Array.from({ length: 200 }).some(errs)).toBe(true);
  });
});

describe('without a fault', () => {
  it.each([...twoPhaseVariants, ...threePhaseVariants])(
    '%s commits every transaction that all participants can execute (AC4)',
    (variant) => {
      runAll(variant, 'none', 100, (trace) => {
        const after = recovered(trace);
        const refused = toArray(after.head.world.requests).filter(({ request, outcome }) => {
          const isEnough = request.type === 'transfer' && outcome?.type === 'answered' && outcome.result.error === null;
          return request.type === 'transfer' && !isEnough && hasFunds(after);
        });
        return [...brokenIn(after), ...undone(after), ...refused.map(({ id }) => `request ${id + 1} is not committed`)];
      });
    },
  );
});

/** Whether every payer can pay for all transfers of a run. */
const hasFunds = ({ setup }: CommitTrace): boolean =>
  setup.processes.every(({ kind, stable }) => kind === 'coordinator' || stable.balance >= 100);

function whereItDied(trace: CommitTrace): string | null {
  const crash = toArray(trace.interventions).find(({ act }) => act.type === 'crash');
  return crash === undefined ? null : placeOf(processOf(worldAt(trace, crash.step - 1), coordinatorId));
}

/** Runs until no message is in flight. */
function untilQuiet(trace: CommitTrace): CommitTrace {
  const next = inFlight(trace.head.world).length > 0 ? extend(trace) : null;
  return next === null ? trace : untilQuiet(next);
}
