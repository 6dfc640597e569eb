import { describe, expect, it } from 'vitest';
import { stepIndex } from '../../../engine/kernel/ids';
import { vectorOf } from '../../../engine/kernel/vector';
import type { AnyTrace } from '../../../engine/runs/any-trace';
import type { Branch } from '../../../engine/runs/made-run';
import { branchTree, descendants, forkStep, inTreeOrder, neighbour } from './branch-tree';

const branch = (id: number, steps: number, parent: readonly [number, number] | null = null): Branch => ({
  id,
  name: `b${id}`,
  trace: { steps: vectorOf(Array.from({ length: steps }, (_, index) => ({ index }))) } as unknown as AnyTrace,
  parent: parent === null ? null : { branch: parent[0], step: stepIndex(parent[1]) },
});

/** The main branch has an early and a late fork. The early branch forks twice more, before and after its own start. */
const branches = [
  branch(0, 20),
  branch(1, 12, [0, 9]),
  branch(2, 15, [0, 4]),
  branch(3, 8, [2, 6]),
  branch(4, 5, [2, 2]),
];

describe('the tree of branches', () => {
  it('sorts branches by their fork, each below its parent', () => {
    expect(inTreeOrder(branches).map((node) => [node.branch.id, node.depth])).toEqual([
      [0, 0],
      [2, 1],
      [4, 2],
      [3, 2],
      [1, 1],
    ]);
    expect(branchTree([branch(0, 3)])).toHaveLength(1);
    const twins = inTreeOrder([branch(0, 20), branch(2, 12, [0, 9]), branch(1, 12, [0, 9])]);
    expect(twins.map((node) => node.branch.id)).toEqual([0, 1, 2]);
  });

  it('continues with the first branch after the last', () => {
    expect(neighbour(branches, 0, 1)).toBe(2);
    expect(neighbour(branches, 0, -1)).toBe(1);
    expect(neighbour(branches, 1, 1)).toBe(0);
  });

  it('finds all branches below a branch', () => {
    expect(descendants(branches, 2)).toEqual([3, 4]);
    expect(descendants(branches, 0)).toEqual([1, 2, 3, 4]);
    expect(descendants(branches, 1)).toEqual([]);
  });
});

describe('the fork of two branches', () => {
  it.each([
    [0, 2, 4],
    [1, 2, 4],
    [2, 3, 6],
    [3, 1, 4],
    // This branch starts at a step that its parent shares with main, so main has that step too.
    [4, 0, 2],
    [4, 3, 2],
    [0, 0, 19],
  ])('%d and %d share the steps up to %d', (a, b, step) => {
    expect(forkStep(branches, a, b)).toBe(step);
    expect(forkStep(branches, b, a)).toBe(step);
  });
});
