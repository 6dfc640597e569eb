import type { Position } from '../../model/log';

/** A whole log. By Log Matching, the position of its last entry identifies it. */
export interface LogNode extends Position {
  readonly id: number;
  /** Its shorter prefixes in the tree, from the empty log on. */
  readonly ancestors: readonly LogNode[];
  /** None of the given logs has its last entry, so a later leader must erase that. */
  readonly isErased: boolean;
}

/** A term of which some log has an entry. */
export interface ShownTerm {
  readonly term: number;
  /** The log with which its leader won. */
  readonly base: LogNode;
  /** The longest log that ends in this term. */
  readonly tip: LogNode;
}

/**
 * The prefixes at which some log ends or changes its term. Any other prefix compares with these just like the next longer one.
 * So a search can leave it out, and the length of the logs costs nothing.
 */
export interface LogTree {
  readonly empty: LogNode;
  readonly logs: readonly LogNode[];
  /** The oldest first. */
  readonly terms: readonly ShownTerm[];
  /** A log with one more entry, which none of the given logs has. Equal arguments give the same node. */
  withErased(log: LogNode, term: number): LogNode;
}

/** Each log is the list of its terms. The logs must satisfy Log Matching, and a term must begin at one index. */
export function logTreeOf(given: readonly (readonly number[])[]): LogTree {
  const empty: LogNode = { id: 0, term: 0, index: 0, ancestors: [], isErased: false };
  const nodes = new Map<string, LogNode>();
  const childOf = (parent: LogNode, { term, index }: Position, isErased: boolean): LogNode => {
    const key = `${parent.id} ${term}`;
    const node = nodes.get(key) ?? { id: nodes.size + 1, term, index, ancestors: prefixesOf(parent), isErased };
    nodes.set(key, node);
    return node;
  };
  const ends = new Set(given.flatMap((log) => log.flatMap((term, i) => (term === log[i + 1] ? [] : `${term} ${i}`))));
  const logs = given.map((log) =>
    log.reduce(
      (node, term, i) => (ends.has(`${term} ${i}`) ? childOf(node, { term, index: i + 1 }, false) : node),
      empty,
    ),
  );
  // A node comes after its parent, so the last one of a term is its tip.
  const tips = new Map([...nodes.values()].map((node) => [node.term, node]));
  const terms = [...tips]
    .map(([term, tip]) => ({ term, tip, base: tip.ancestors.findLast((each) => each.term < term) ?? empty }))
    .sort((a, b) => a.term - b.term);
  return { empty, logs, terms, withErased: (log, term) => childOf(log, { term, index: log.index + 1 }, true) };
}

export const prefixesOf = (log: LogNode): readonly LogNode[] => [...log.ancestors, log];

export const startsWith = (log: LogNode, prefix: LogNode): boolean =>
  log === prefix || log.ancestors[prefix.ancestors.length] === prefix;

/** The term of each entry. */
export const termsIn = (log: LogNode): readonly number[] =>
  prefixesOf(log).flatMap(({ term, index, ancestors }) =>
    Array<number>(index - (ancestors.at(-1)?.index ?? 0)).fill(term),
  );
