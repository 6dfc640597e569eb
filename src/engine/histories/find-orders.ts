import {
  byEnd,
  endOf,
  hasTies,
  historyLimits,
  isQuestion,
  isReadOnly,
  isRightBefore,
  type Operation,
} from './operation';
import { type ValueTable, valueTable } from './value-table';
import { callText } from './write-history';

/** The states that searches may still visit. If it is negative, one has stopped early. */
export interface Budget {
  states: number;
}

export const fullBudget = (): Budget => ({ states: historyLimits.states });

/** An operation, prepared for the search. */
interface Item {
  readonly operation: Operation;
  /** Its place in the order of the answers. */
  readonly rank: number;
  readonly lane: number;
  readonly key: number;
  /** Empty if it has an answer. */
  readonly call: string;
  /** Its bit in `State.spent`. Zero if it has an answer. */
  readonly bit: bigint;
}

interface Search {
  /** Each in the order in which its operations begin. */
  readonly lanes: readonly (readonly Item[])[];
  readonly table: ValueTable;
  readonly hasTies: boolean;
}

/** The beginning of an order. */
interface State {
  readonly last: { readonly item: Item; readonly before: State } | null;
  /** The operations that the clock allows next, by rank. Those with an answer determine which of their kind are done. */
  readonly ready: readonly Item[];
  /** For each lane, how many of its operations are done or ready. */
  readonly begun: readonly number[];
  readonly values: readonly number[];
  /** The operations without an answer that have taken effect. */
  readonly spent: bigint;
  /** What the `?` has read. */
  readonly asked: number | null;
}

/** A state with this many operations, keys and lanes costs twice the time and memory of a small one. */
const wideState = 50;

/**
 * Yields an order in which a single copy gives all the answers, or one for each value that a `?` can read. Within a lane,
 * it keeps real time and the order of each client.
 * This is the depth-first search of Wing and Gong (1993), with Lowe's memory of states (2017).
 */
export function* findOrders(lanes: readonly (readonly Operation[])[], budget: Budget): Generator<readonly Operation[]> {
  const [search, first] = prepare(lanes);
  const seen = new Map<string, bigint[]>();
  const answers = new Set<number>();
  const path: Iterator<State>[] = [[first].values()];
  for (let choices = path.at(-1); choices !== undefined && budget.states >= 0; choices = path.at(-1)) {
    const { done, value: state }: IteratorResult<State, undefined> = choices.next();
    if (done) {
      path.pop();
      continue;
    }
    if (state.asked !== null && answers.has(state.asked)) continue;
    if (!isNew(state, seen, budget)) continue;
    if (state.ready.some(isAnswered)) {
      path.push(successors(search, state));
      continue;
    }
    yield orderOf(state);
    if (state.asked === null) return;
    answers.add(state.asked);
  }
}

const isAnswered = ({ operation }: Item): boolean => operation.to !== null;

function prepare(all: readonly (readonly Operation[])[]): readonly [Search, State] {
  const lanes = all.map((lane) => lane.filter((each) => each.to !== null || !isReadOnly(each)));
  const operations = lanes.flat().sort(byEnd);
  const ranks = new Map(operations.map((each, i) => [each, i]));
  const oneOfEachKey = [...new Map(operations.map((each) => [each.key, each])).values()];
  const keys = new Map(oneOfEachKey.map(({ key }, i) => [key, i]));
  const table = valueTable(operations);
  const itemOf = (operation: Operation, lane: number): Item => {
    const rank = ranks.get(operation) ?? 0;
    const bit = operation.to === null ? 1n << BigInt(operations.length - rank) : 0n;
    return {
      operation,
      rank,
      lane,
      key: keys.get(operation.key) ?? 0,
      call: bit === 0n ? '' : callText(operation),
      bit,
    };
  };
  const items = lanes.map((lane, i) => lane.toSorted((a, b) => a.from - b.from).map((each) => itemOf(each, i)));
  const ready = items.map((lane) => newlyReady(lane, 0, undefined));
  return [
    { lanes: items, table, hasTies: hasTies(operations) },
    {
      last: null,
      ready: ready.flat().sort(byRank),
      begun: ready.map(({ length }) => length),
      values: oneOfEachKey.map(table.initial),
      spent: 0n,
      asked: null,
    },
  ];
}

const byRank = (a: Item, b: Item): number => a.rank - b.rank;

/** The operations from `begun` on that begin before any open one ends. `open` is the ready one that ends first. */
function newlyReady(lane: readonly Item[], begun: number, open: Item | undefined): readonly Item[] {
  const found: Item[] = [];
  let end = open === undefined ? Number.POSITIVE_INFINITY : endOf(open.operation);
  for (let item = lane[begun]; item !== undefined && item.operation.from <= end; item = lane[begun + found.length]) {
    found.push(item);
    end = Math.min(end, endOf(item.operation));
  }
  return found;
}

/** A state is no better than one that differs only in having spent fewer of the operations without an answer. */
function isNew(state: State, seen: Map<string, bigint[]>, budget: Budget): boolean {
  const { ready, values, begun, spent, asked } = state;
  const name = [asked, unusedKey(state), ...values, ...ready.filter(isAnswered).map(({ rank }) => rank)].join();
  const earlier = seen.get(name) ?? [];
  budget.states -= (ready.length + values.length + begun.length + earlier.length) / wideState;
  if (earlier.some((other) => (other & spent) === other)) return false;
  budget.states -= 1;
  seen.set(name, [spent, ...earlier.filter((other) => (other & spent) !== spent)]);
  return true;
}

/** Nothing waits for an operation without an answer. So it need only happen right before one that uses its value. */
const unusedKey = ({ last }: State): number | null => (last === null || isAnswered(last.item) ? null : last.item.key);

function* successors(search: Search, state: State): Generator<State, undefined> {
  const resultOf = ({ operation, key }: Item): number | null => search.table.after(operation, state.values[key] ?? 0);
  const enabled = search.hasTies ? nextOfTheirClients(state.ready) : state.ready;
  // A read that fits now changes nothing, so taking it at once is never wrong.
  const read = enabled.find(
    (item) => isReadOnly(item.operation) && !isQuestion(item.operation) && resultOf(item) !== null,
  );
  const unused = unusedKey(state);
  const tried = new Set<string>();
  for (const item of read === undefined ? enabled : [read]) {
    if (unused !== null && (item.key !== unused || item.operation.type === 'write')) continue;
    const value = resultOf(item);
    if (value === null) continue;
    if (!isAnswered(item)) {
      // Equal calls without an answer can stand in for each other.
      if (tried.has(item.call) || value === state.values[item.key]) continue;
      tried.add(item.call);
    }
    yield taken(search, state, item, value);
  }
}

/** Leaves out what still waits for an operation of its own client. It then also waits for the one with the lowest rank. */
function nextOfTheirClients(ready: readonly Item[]): readonly Item[] {
  const firsts = new Map<string, Operation>();
  return ready.filter(({ operation }) => {
    const first = firsts.get(operation.client);
    if (first === undefined) firsts.set(operation.client, operation);
    return first === undefined || !isRightBefore(first, operation);
  });
}

function taken({ lanes }: Search, before: State, item: Item, value: number): State {
  const others = before.ready.filter((other) => other !== item);
  const begun = before.begun[item.lane] ?? 0;
  const added = newlyReady(
    lanes[item.lane] ?? [],
    begun,
    others.find(({ lane }) => lane === item.lane),
  );
  return {
    last: { item, before },
    ready: added.length === 0 ? others : [...others, ...added].sort(byRank),
    begun: before.begun.with(item.lane, begun + added.length),
    values: before.values.with(item.key, value),
    spent: before.spent | item.bit,
    asked: isQuestion(item.operation) ? value : before.asked,
  };
}

function orderOf(state: State): readonly Operation[] {
  const order: Operation[] = [];
  for (let { last } = state; last !== null; last = last.before.last) order.push(last.item.operation);
  return order.reverse();
}
