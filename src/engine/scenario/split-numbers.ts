import { ownValue } from '../kernel/own-value';
import type { Problem } from '../kernel/read-result';
import type { Parts } from './parts';

/** The same problems. But YAML reads `{latency: 1,5ms}` as two keys, and the problem of the second one then names the comma. */
export const withSplitNumbers = (fields: Parts['fields'], problems: readonly Problem[]): readonly Problem[] =>
  problems.map((problem) => (isFraction(fields, problem) ? { ...problem, expected: 'scenario.commaInMap' } : problem));

function isFraction(fields: Parts['fields'], { path, found }: Problem): boolean {
  if (path.at(-1) !== found || !/^\d/.test(found)) return false;
  const map = path.slice(0, -1).reduce<unknown>((outer, key) => entriesOf(outer)[key], fields);
  const values = entriesOf(map);
  // Only a key without a colon has no value at all.
  return ownValue(values, found) === null && Object.values(values).some((value) => /\d$/.test(String(value)));
}

const entriesOf = (value: unknown): Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null ? { ...value } : {};
