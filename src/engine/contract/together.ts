import type { Facts } from '../kernel/protocol';
import type { Sentence } from '../kernel/sentence';
import type { Finding } from './describe';

/**
 * Joins findings that differ only in the processes that they name: "S1, S2, S3 cannot reach S5." Their `count` is the number of
 * these processes.
 */
export function together(findings: readonly Finding[]): readonly Finding[] {
  const told = new Map<string, Finding>();
  for (const finding of findings) {
    const { id, values } = finding.sentence;
    const named = namedIn(values);
    const key = JSON.stringify([id, named === null ? values : { ...values, [named]: 0, count: 0 }]);
    const first = told.get(key) ?? finding;
    told.set(key, named === null ? first : { ...first, sentence: joined(first.sentence, values, named) });
  }
  return [...told.values()];
}

/** The value that names the processes. A name alone belongs to a sentence with a plural if there is a count. */
const namedIn = ({ who, name, count }: Facts): 'who' | 'name' | null =>
  Array.isArray(who) ? 'who' : Array.isArray(name) || (name !== undefined && count === 1) ? 'name' : null;

function joined({ id, values }: Sentence, more: Facts, named: 'who' | 'name'): Sentence {
  const all = [...new Set([values[named], more[named]].flat())] as (string | number)[];
  return { id, values: { ...values, [named]: all, count: all.length } };
}
