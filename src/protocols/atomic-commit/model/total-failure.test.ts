import { describe, expect, it } from 'vitest';
import { processId } from '../../../engine/kernel/ids';
import { answer } from '../explain/questions';
import { commitPerformanceOf } from '../explain/run-fixture';
import { awaitedBy, decisionOfLast, type LastSeen } from './total-failure';

const run = (story: string) =>
  commitPerformanceOf(
    `---
protocol: three-phase-commit
config: {variant: skeen}
timing: {latency: 1ms, disk: 50us}
---
run settled
C transfer 10
${story}
`,
  );

describe('after a total failure', () => {
  it('"Why?" names the processes that a participant waits for', () => {
    const { trace } = run(`run until decided C
crash C
crash P1
crash P2
crash P3
start P1
start P3
run settled`);
    const findings = answer(trace, trace.head.world, {
      kind: 'undecided',
      about: { type: 'process', id: processId(1) },
      asked: { id: 'atomic-commit.question.undecided', values: {} },
    });
    const awaited = findings.find(({ sentence }) => sentence.id === 'atomic-commit.finding.awaitsLast');
    expect(awaited?.sentence.values.missing).toEqual(['C', 'P2']);
  });

  const { config } = run('').trace.setup;
  const [c, p1, p2, p3] = [0, 1, 2, 3].map(processId);
  const seen = (isCommittable: boolean, ...down: readonly (typeof c)[]): LastSeen => ({
    isCommittable,
    down: down.filter((id) => id !== undefined),
  });

  it('the last to fail decide without those that failed before them', () => {
    const returned = { 2: seen(true, c, p1), 3: seen(true, c) };
    expect([awaitedBy(config, returned), decisionOfLast(config, returned)]).toEqual([[], 'commit']);
    expect(awaitedBy(config, { 3: seen(true, c) })).toEqual([p1, p2]);
  });

  it('they await everyone if only some of them have PreCommit', () => {
    const returned = { 2: seen(false, c, p1), 3: seen(true, c) };
    expect(awaitedBy(config, returned)).toEqual([c, p1]);
    const all = { ...returned, 0: seen(true), 1: seen(false, c, p3) };
    expect([awaitedBy(config, all), decisionOfLast(config, all)]).toEqual([[], 'abort']);
  });

  // P1 fails with PreCommit on disk. P2 sees that and aborts. P3 sees only P2 fail, and has no PreCommit.
  it('so they never commit what an absent process has aborted', () => {
    const { failedExpectations, refused, unreached } = run(`run until C sends CanCommit
run until C sends CanCommit
run until C sends CanCommit
delay CanCommit C -> P3 by 3ms
run until C sends PreCommit
crash C
run until backupElected P1
run 60us
crash P1
run until aborted P2
crash P2
run until P3 sends TERMINATE
crash P3
start P1
start P3
run settled
expect P1 blocked
start P2
run settled
expect P1 aborted
expect P3 aborted
expect invariants hold`);
    expect([refused, unreached, ...failedExpectations]).toEqual([null, null]);
  });
});
