import { type Conflict, conflictIn } from './conflict';
import { linearize, possibleValues, sequence } from './consistency';
import { type Budget, fullBudget } from './find-orders';
import { type Note, notesOn } from './notes';
import type { Operation } from './operation';

/** A property or `values` is null if its search has reached the limit. */
export interface Verdict {
  readonly linearizable: boolean | null;
  readonly sequential: boolean | null;
  /** The order for the stronger property that holds. */
  readonly order: readonly Operation[] | null;
  /** What the `?` can return if the history is to be linearizable. */
  readonly values: readonly string[] | null;
  readonly conflict: Conflict | null;
  readonly notes: readonly Note[];
}

/** `budget` is called for each question, so that a long search for one leaves the others their answers. */
export function verdictOn(operations: readonly Operation[], budget: () => Budget = fullBudget): Verdict {
  const inTime = linearize(operations, budget());
  if (inTime.holds)
    return {
      linearizable: true,
      sequential: true,
      order: inTime.order,
      values: possibleValues(operations, budget()),
      conflict: null,
      notes: notesOn(operations, null),
    };
  const atAll = sequence(operations, budget());
  const linearizable = atAll.holds === false ? false : inTime.holds;
  const conflict = inTime.holds === false ? conflictIn(inTime.among, budget()) : null;
  return {
    linearizable,
    sequential: atAll.holds,
    order: atAll.holds ? atAll.order : null,
    values: linearizable === null ? null : [],
    conflict,
    notes: notesOn(operations, conflict),
  };
}

const quick = { operations: 300, states: 5000 };

/** The same verdict, if it takes only milliseconds. */
export function quickVerdict(operations: readonly Operation[]): Verdict | null {
  if (operations.length > quick.operations) return null;
  const budget = { states: quick.states };
  const verdict = verdictOn(operations, () => budget);
  return budget.states < 0 ? null : verdict;
}
