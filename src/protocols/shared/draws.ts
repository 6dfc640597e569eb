import type { Draw } from '../../engine/contract/exam';
import { assert } from '../../engine/kernel/assert';

export function oneOf<T>(draw: Draw, choices: readonly T[]): T {
  const chosen = choices[draw(0, choices.length - 1)];
  assert(chosen !== undefined, 'there is something to choose');
  return chosen;
}

export const shuffled = <T>(draw: Draw, items: readonly T[]): readonly T[] =>
  items.reduce<readonly T[]>((mixed, item) => mixed.toSpliced(draw(0, mixed.length), 0, item), []);

/** Every protocol can run a cluster of this size. */
export const clusterSize = (draw: Draw, size: number): number => draw(2, Math.min(size + 2, 9));

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** Comparing texts, or packing two numbers into one, goes wrong where a number gets another digit or byte. */
const edges = [3, 10, 10, 10, 20, 100, 100, 128, 256, 1000, 10_000, 65_536];

/** Gives positive numbers. Most are close to each other, so that there are ties, and some are far apart. */
export function nearbyNumbers(draw: Draw, size: number): () => number {
  const edge = oneOf(draw, edges.slice(0, size));
  return () => (draw(0, 4) === 0 ? draw(1, 2 * edge) : edge + draw(-2, 1));
}
