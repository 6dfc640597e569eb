import { ownValue } from '../kernel/own-value';
import { isData } from './is-data';

/** Whether two values are equal. The order of keys does not matter. */
export const isSame = (a: unknown, b: unknown): boolean => firstDifference(a, b) === null;

export interface DataDifference {
  readonly path: readonly (string | number)[];
  readonly a: unknown;
  readonly b: unknown;
}

/** Finds the first difference between two values, or null. */
export function firstDifference(
  a: unknown,
  b: unknown,
  path: readonly (string | number)[] = [],
): DataDifference | null {
  if (Object.is(a, b)) return null;
  const both = [a, b];
  if (both.every(Array.isArray)) return inLists(both, path) ?? null;
  if (!both.every(isData)) return { path, a, b };
  const [left = {}, right = {}] = both;
  const keys = [...Object.keys(left), ...Object.keys(right).filter((key) => !Object.hasOwn(left, key))];
  for (const key of keys) {
    const found = firstDifference(ownValue(left, key), ownValue(right, key), [...path, key]);
    if (found !== null) return found;
  }
  return null;
}

function inLists([a = [], b = []]: readonly (readonly unknown[])[], path: readonly (string | number)[]) {
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const found = firstDifference(a[i], b[i], [...path, i]);
    if (found !== null) return found;
  }
  return null;
}
