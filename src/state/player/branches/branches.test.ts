import { describe, expect, it } from 'vitest';
import { instant, stepIndex } from '../../../engine/kernel/ids';
import { vectorOf } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Branch, Note } from '../../../engine/runs/made-run';
import { hasReplacedOwnAct, noteFor } from './branches';
import { fork } from './fork';

/** The parts of a trace that branches read. */
const traceOf = (steps: number, acts: readonly number[] = []): AnyTrace =>
  ({
    steps: vectorOf(Array.from({ length: steps }, (_, index) => ({ index }))),
    interventions: vectorOf(acts.map((step) => ({ step }))),
  }) as unknown as AnyTrace;
const main: Branch = { id: 0, name: '', trace: traceOf(10), parent: null };
/** In a branch that the user has seen to its end. */
const at = (branches: readonly Branch[], branch: number, step: number, seen = 99) => ({
  ...{ branches, branch },
  ...{ step: stepIndex(step), seen: stepIndex(seen) },
});
const noteAtStep = (step: number): Note => ({ at: instant(step), step: stepIndex(step), text: { en: `note ${step}` } });

describe('branches', () => {
  it('grow at their end', () => {
    const longer = traceOf(11);
    expect(fork(at([main], 0, 9), longer, 'crash S1')).toEqual({
      branches: [{ ...main, trace: longer }],
      branch: 0,
    });
  });

  it('fork before their end and keep the old future', () => {
    const other = traceOf(4);
    const { branches, branch } = fork(at([main], 0, 2), other, 'crash S1');
    expect(branch).toBe(1);
    expect(branches).toEqual([main, { id: 1, name: 'crash S1', trace: other, parent: { branch: 0, step: 2 } }]);
  });

  it('replace a future that nobody has seen', () => {
    const other = traceOf(4);
    const changed = { branches: [{ ...main, trace: other }], branch: 0 };
    expect(fork(at([main], 0, 2, 2), other, 'crash S1')).toEqual(changed);
    expect(fork(at([main], 0, 2, 3), other, 'crash S1').branches).toHaveLength(2);
  });

  it('fork again with new ids', () => {
    const first = fork(at([main], 0, 2), traceOf(8), 'a');
    const second = fork(at(first.branches, 1, 5), traceOf(7), 'b');
    expect(second.branches.map(({ id, parent }) => [id, parent?.branch ?? null])).toEqual([
      [0, null],
      [1, 0],
      [2, 1],
    ]);
  });
});

describe('notes', () => {
  const notes = [noteAtStep(-1), noteAtStep(3), noteAtStep(6)];
  const state = (branches: readonly Branch[], branch: number, step: number) =>
    noteFor({ notes, scriptEnd: stepIndex(9), branches, branch, step: stepIndex(step) });

  it('stay until the next one', () => {
    expect(state([main], 0, 5)).toBe(notes[1]);
    expect(state([main], 0, 6)).toBe(notes[2]);
    expect(state([main], 0, -1)).toBe(notes[0]);
  });

  it('belong to all branches that share their step', () => {
    const forked = fork(at([main], 0, 4), traceOf(9), 'a');
    const deeper = fork(at(forked.branches, 1, 2), traceOf(5), 'b');
    expect(state(deeper.branches, 0, 8)).toBe(notes[2]);
    expect(state(deeper.branches, 1, 8)).toBe(notes[1]);
    expect(state(deeper.branches, 2, 4)).toBe(notes[0]);
  });

  it('end at the first act of the user', () => {
    const grown = [{ ...main, trace: traceOf(14, [2, 10]) }];
    expect(state(grown, 0, 9)).toBe(notes[2]);
    expect(state(grown, 0, 10)).toBeNull();
    const forked = fork(at([main], 0, 4), traceOf(9, [5]), 'a');
    expect(state(forked.branches, 1, 4)).toBe(notes[1]);
    expect(state(forked.branches, 1, 6)).toBeNull();
  });
});

describe('an act in the past replaces an act of the user', () => {
  const branchOf = (id, acts, parent = null) => ({
    id,
    parent,
    trace: { interventions: vectorOf(acts.map(([step, act = { type: 'crash' }]) => ({ step, act }))) },
  });
  const replaces = (...branches) => hasReplacedOwnAct({ branches, scriptEnd: 10 });
  const earlyKill = branchOf(1, [[5]], { branch: 0, step: 4 });

  it('if one came later, after the scenario or in a branch', () => {
    expect(replaces(branchOf(0, [[8], [11]]), earlyKill)).toBe(true);
    expect(replaces(branchOf(0, [[8]]), earlyKill, branchOf(2, [[4]], { branch: 1, step: 3 }))).toBe(true);
  });

  it('but not if only the scenario or the page would have acted', () => {
    expect(replaces(branchOf(0, [[8]]), earlyKill)).toBe(false);
    expect(replaces(branchOf(0, [[8]]), earlyKill, branchOf(2, [[5], [7]], { branch: 1, step: 6 }))).toBe(false);
    expect(replaces(branchOf(0, [[12, { type: 'request', isAdded: true }]]), earlyKill)).toBe(false);
  });
});
