/**
 * The two definitions, tried on every permutation. This shares no code with the reader or the search.
 *
 * A call is `{ line, client, from, to, type, key, value, expected, result }`. `to` is null without an answer, and the `result` of a
 * question is '?'. A store is a record, in which null means no value.
 */

/** Lamport 1979: the results are those of some sequential order, in which each client's calls appear in its program's order. */
export const sequentialOrders = (calls, store) => legalOrders(calls, store, isInProgramOrder);

/** Herlihy and Wing 1990, section 2.2: such an order (L1) also has each call after those that were answered before it began (L2). */
export const linearizations = (calls, store) =>
  legalOrders(calls, store, (a, b) => isInProgramOrder(a, b) || (a.to !== null && a.to < b.from));

function isInProgramOrder(a, b) {
  if (a.client !== b.client || a.to === null) return false;
  const times = new Set([a.from, a.to, b.from, b.to].filter((time) => time !== null));
  return times.size === 1 ? a.line < b.line : a.to <= b.from;
}

/** Calls without an answer may be completed or dropped. Returns the lines of each order, and what its question has read. */
function legalOrders(calls, store, isBefore) {
  const choices = calls.reduce(
    (sets, call) => [...sets.map((set) => [...set, call]), ...(call.to === null ? sets : [])],
    [[]],
  );
  return choices
    .flatMap((chosen) => permutations(chosen, isBefore))
    .flatMap((order) => {
      const copy = { ...store };
      const results = order.map((call) => execute(call, copy));
      const isLegal = order.every(({ to, result }, i) => to === null || result === '?' || result === results[i]);
      const asked = results.filter((_, i) => order[i].result === '?');
      return isLegal ? [{ lines: order.map(({ line }) => line).join(), asked }] : [];
    });
}

function permutations(calls, isBefore) {
  if (calls.length === 0) return [[]];
  return calls.flatMap((first) => {
    const rest = calls.filter((call) => call !== first);
    return rest.some((call) => isBefore(call, first))
      ? []
      : permutations(rest, isBefore).map((tail) => [first, ...tail]);
  });
}

/** Changes the store as a single copy would, and returns its answer. */
export function execute({ type, key, value, expected }, store) {
  if (type === 'read') return store[key];
  if (type === 'cas' && store[key] !== expected) return 'failed';
  store[key] = type === 'append' ? (store[key] ?? '') + value : value;
  return 'ok';
}
