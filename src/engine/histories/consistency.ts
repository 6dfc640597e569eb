import { type Budget, findOrders, fullBudget } from './find-orders';
import { mergeOrders, type Order } from './merge-orders';
import { groupedBy, hasTies, historyLimits, initialOf, isQuestion, type Operation, valueAfter } from './operation';
import { plainConflict, unwrittenValue } from './plain-conflict';

/** `holds` is null if the search has reached its limit. An order leaves out the operations that never take effect. */
export type Ordering =
  | { readonly holds: true; readonly order: readonly Operation[] }
  | { readonly holds: false; readonly among: readonly Operation[] }
  | { readonly holds: null };

/** An order that keeps real time and the order of each client. A No is `among` one key, unless only several together have no order. */
export function linearize(operations: readonly Operation[], budget: Budget = fullBudget()): Ordering {
  const keys = keysOf(operations);
  const among = keys.find((ofKey) => plainConflict(ofKey) !== null);
  return among === undefined ? orderByKeys(keys, budget) : { holds: false, among };
}

/** The shortest comes first, so that one long search does not hide the No of another key. */
const keysOf = (operations: readonly Operation[]): readonly (readonly Operation[])[] =>
  groupedBy(operations, 'key').toSorted((a, b) => a.length - b.length);

/**
 * An order exists if each key has one (Herlihy and Wing 1990, theorem 1). But the theorem needs one sequence of all calls and
 * answers, and the orders of two keys can break a tie differently. Such keys are searched again, together.
 */
function orderByKeys(keys: readonly (readonly Operation[])[], budget: Budget): Ordering {
  const groupOf = new Map<Order, readonly Operation[]>();
  for (let groups = keys; ;) {
    for (const group of groups) {
      const found = firstOrder([group], budget);
      if (!found.holds) return found;
      groupOf.set(found.order, group);
    }
    const merged = mergeOrders([...groupOf.keys()]);
    if (merged.ok) return { holds: true, order: merged.order };
    groups = [merged.stuck.flatMap((order) => groupOf.get(order) ?? [])];
    for (const order of merged.stuck) groupOf.delete(order);
    // The next merge costs time too, however small the search before it is.
    budget.states -= groupOf.size;
  }
}

/** An order that keeps only the order of each client (Lamport 1979). It must cover all keys together. */
export function sequence(operations: readonly Operation[], budget: Budget = fullBudget()): Ordering {
  const among = groupedBy(operations, 'key').find((ofKey) => unwrittenValue(ofKey) !== null);
  return among === undefined ? firstOrder(groupedBy(operations, 'client'), budget) : { holds: false, among };
}

/** The values of the `?` with which the history is linearizable, sorted. Null if the search has reached its limit. */
export function possibleValues(
  operations: readonly Operation[],
  budget: Budget = fullBudget(),
): readonly string[] | null {
  const question = operations.find(isQuestion);
  if (question === undefined) return [];
  const values: string[] = [];
  for (const order of findOrders([operations.filter(({ key }) => key === question.key)], budget)) {
    if (values.push(answerTo(question, order)) > historyLimits.values) return null;
  }
  const fitsOtherKeys = (value: string): boolean =>
    orderByKeys(keysOf(operations.map((each) => (each === question ? { ...each, value } : each))), budget).holds ===
    true;
  const dependsOnOtherKeys = operations.some(({ key }) => key !== question.key) && hasTies(operations);
  const possible = dependsOnOtherKeys ? values.filter((value) => budget.states >= 0 && fitsOtherKeys(value)) : values;
  return budget.states < 0 ? null : possible.sort();
}

/** The values of the `?` with which the history is sequentially consistent, sorted. Empty at the limit of the search. */
export function sequentialValues(operations: readonly Operation[], budget: Budget): readonly string[] {
  const question = operations.find(isQuestion);
  if (question === undefined) return [];
  const values = Array.from(findOrders(groupedBy(operations, 'client'), budget), (order) => answerTo(question, order));
  return budget.states < 0 ? [] : values.sort();
}

const answerTo = (question: Operation, order: Order): string =>
  order
    .slice(0, order.indexOf(question))
    .filter(({ key }) => key === question.key)
    .reduce((value, each) => valueAfter(each, value) ?? value, initialOf(question));

function firstOrder(lanes: readonly (readonly Operation[])[], budget: Budget): Ordering {
  const [order] = findOrders(lanes, budget);
  if (order !== undefined) return { holds: true, order };
  return budget.states < 0 ? { holds: null } : { holds: false, among: lanes.flat() };
}
