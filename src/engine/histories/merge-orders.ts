import { byEnd, groupedBy, isRightBefore, type Operation } from './operation';

export type Order = readonly Operation[];

/** `stuck` has at least two orders. Each waits for an operation in one of the others. */
export type Merged =
  { readonly ok: true; readonly order: Order } | { readonly ok: false; readonly stuck: readonly Order[] };

/** The operations that take effect at one instant, by the order that they come from. */
type Instant = Map<Order, Operation[]>;

/** Joins linearizations of different keys into one that keeps each of them, real time, and the order of each client. */
export function mergeOrders(orders: readonly Order[]): Merged {
  if (orders.length === 1) return { ok: true, order: orders.flat() };
  const order: Operation[] = [];
  for (const instant of instantsIn(orders)) {
    const merged = mergeAt(instant);
    if (!merged.ok) return merged;
    order.push(...merged.order);
  }
  return { ok: true, order };
}

/** Each operation takes effect as early as its order allows. Then only those of one instant can reverse a client. */
function instantsIn(orders: readonly Order[]): readonly Instant[] {
  const instants = new Map<number, Instant>();
  for (const order of orders) {
    let at = 0;
    for (const operation of order) {
      at = Math.max(at, operation.from);
      const instant: Instant = instants.get(at) ?? new Map();
      if (instant.get(order)?.push(operation) === undefined) instant.set(order, [operation]);
      instants.set(at, instant);
    }
  }
  return [...instants].sort(([a], [b]) => a - b).map(([, instant]) => instant);
}

/** Takes operations out of `left` for as long as one waits for no other. */
function mergeAt(left: Instant): Merged {
  const ofClients = groupedBy([...left.values()].flat().sort(byEnd), 'client');
  const open = new Map(ofClients.map((own) => [own[0]?.client, new Set(own)]));
  const mustWait = (operation: Operation): boolean => {
    const [first = operation] = open.get(operation.client) ?? [];
    return isRightBefore(first, operation);
  };
  const order: Operation[] = [];
  while (left.size > 0) {
    const before = order.length;
    for (const [source, queue] of left) {
      for (let next = queue[0]; next !== undefined && !mustWait(next); next = queue[0]) {
        order.push(next);
        open.get(next.client)?.delete(next);
        queue.shift();
      }
      if (queue.length === 0) left.delete(source);
    }
    if (order.length === before) return { ok: false, stuck: [...left.keys()] };
  }
  return { ok: true, order };
}
