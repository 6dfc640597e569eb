import type { Facts } from '../../../../engine/kernel/protocol';

type Value = Facts[string];

/** Two values that a process compared: one from another process, and its own. `key` is empty for the facts `theirs` and `own`. */
export interface ComparedFact {
  readonly key: string;
  readonly theirs: Value;
  readonly own: Value;
}

/**
 * Separates the compared facts from the others. Every decision that compares values uses these names: `theirZxid` with `ownZxid`,
 * or `theirs` with `own`.
 */
export function compareFacts(facts: Facts): {
  readonly compared: readonly ComparedFact[];
  readonly others: readonly (readonly [key: string, value: Value])[];
} {
  const taken = new Set<string>();
  const compared = Object.entries(facts).flatMap(([name, theirs]): readonly ComparedFact[] => {
    const ownName = name.replace(/^their(s$|(?=[A-Z]))/, 'own');
    const own = facts[ownName];
    if (ownName === name || own === undefined) return [];
    taken.add(name).add(ownName);
    const about = ownName.slice('own'.length);
    return [{ key: about.charAt(0).toLowerCase() + about.slice(1), theirs, own }];
  });
  return { compared, others: Object.entries(facts).filter(([name]) => !taken.has(name)) };
}
