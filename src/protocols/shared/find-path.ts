/** A search through terms or ballots. */
export interface PathSearch<State> {
  readonly start: State;
  /** Depth first follows the first successor. Breadth first finds a short path. */
  readonly order: 'depth-first' | 'breadth-first';
  /** The most states that it generates, repeated ones included. */
  readonly budget: number;
  successors(state: State): readonly State[];
  isGoal(state: State): boolean;
  /** Of two states with the same key, the one in the lower round must be able to reach every goal that the other can. */
  keyOf(state: State): string;
  roundOf(state: State): number;
}

export type PathResult<State> =
  | { readonly type: 'found'; readonly path: readonly State[] }
  | { readonly type: 'exhausted'; readonly visited: readonly State[] }
  | { readonly type: 'over-budget' };

interface Visit<State> {
  readonly state: State;
  readonly parent: Visit<State> | null;
}

/** A path includes its start and its goal. Only `exhausted` proves that there is none. */
export function findPath<State>(search: PathSearch<State>): PathResult<State> {
  const isDepthFirst = search.order === 'depth-first';
  const lowestRounds = new Map<string, number>([[search.keyOf(search.start), search.roundOf(search.start)]]);
  const waiting: Visit<State>[] = [{ state: search.start, parent: null }];
  const visited: State[] = [];
  for (let generated = 0; generated <= search.budget;) {
    const visit = isDepthFirst ? waiting.pop() : waiting[visited.length];
    if (visit === undefined) return { type: 'exhausted', visited };
    if (search.isGoal(visit.state)) return { type: 'found', path: pathTo(visit) };
    visited.push(visit.state);
    const successors = search.successors(visit.state);
    generated += successors.length;
    for (const state of isDepthFirst ? successors.toReversed() : successors) {
      const key = search.keyOf(state);
      const round = search.roundOf(state);
      if (round >= (lowestRounds.get(key) ?? Number.POSITIVE_INFINITY)) continue;
      lowestRounds.set(key, round);
      waiting.push({ state, parent: visit });
    }
  }
  return { type: 'over-budget' };
}

function pathTo<State>(goal: Visit<State>): readonly State[] {
  const path: State[] = [];
  for (let visit: Visit<State> | null = goal; visit !== null; visit = visit.parent) path.push(visit.state);
  return path.reverse();
}
