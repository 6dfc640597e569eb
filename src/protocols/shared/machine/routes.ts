import { assert } from '../../../engine/kernel/assert';
import type { Guard, Update } from './implementations';

// What XState does with an event depends only on the state, the type of the event, and the answers of the guards. So all that it
// has done for one state and one type fits into a tree, which forks at each guard. This file knows no rule of state charts.

/** Some actions, and then either a guard that decides how the route goes on, or its end. */
export interface Route {
  readonly updates: readonly Update[];
  /** Null at the end. */
  readonly guard: Guard<unknown> | null;
  /** Null until the guard has given this answer once. */
  readonly ifTrue: Route | null;
  readonly ifFalse: Route | null;
  /** At the end: the new state, or null if no transition takes the event. */
  readonly value: unknown;
}

/** An action that XState has run, or a guard that it has asked. */
export type Call = Update | { readonly guard: Guard<unknown>; readonly answer: boolean };

/** The tree `known` with one more way through it: these calls, which have led to the state `value`. */
export function withRoute(known: Route | null, calls: readonly Call[], value: unknown): Route {
  const updates: Update[] = [];
  for (const call of calls) {
    if (typeof call === 'function') {
      updates.push(call);
      continue;
    }
    const { guard, answer } = call;
    assert(known === null || known.guard === guard, 'after the same answers, XState asks the same guard');
    const { ifTrue = null, ifFalse = null } = known ?? {};
    const rest = withRoute(answer ? ifTrue : ifFalse, calls.slice(updates.length + 1), value);
    return { updates, guard, ifTrue: answer ? rest : ifTrue, ifFalse: answer ? ifFalse : rest, value: null };
  }
  return { updates, guard: null, ifTrue: null, ifFalse: null, value };
}
