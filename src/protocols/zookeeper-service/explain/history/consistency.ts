/** The content of a register: something that names its write, or null if it does not exist. */
export type Value = number | string | null;

export interface Operation {
  /** Whose order it must keep. Null if it belongs to nobody. */
  readonly process: string | null;
  readonly from: number;
  /** Null if its client has no answer. Then it can take effect at any later time. */
  readonly to: number | null;
  readonly writes: ReadonlyMap<string, Value>;
  readonly reads: { readonly register: string; readonly value: Value } | null;
}

/** The writes of each register are in the order of its versions, which clients can see. */
export interface History<O extends Operation = Operation> {
  readonly operations: readonly O[];
  readonly first: (register: string) => Value;
}

export const verdicts = ['linearizable', 'sequential', 'neither'] as const;
export type Verdict = (typeof verdicts)[number];

/**
 * A history is sequential if one order of all operations explains every read and keeps the order of each client. It is linearizable
 * if that order also keeps real time (Herlihy and Wing 1990).
 */
export function verdictOn(history: History): Verdict | 'unknown' {
  const inRealTime = hasOrder(history, true);
  if (inRealTime !== false) return inRealTime === null ? 'unknown' : 'linearizable';
  const atAll = hasOrder(history, false);
  return atAll === null ? 'unknown' : atAll ? 'sequential' : 'neither';
}

/** Each register with its writes. */
function writesIn<O extends Operation>({ operations }: History<O>): ReadonlyMap<string, readonly O[]> {
  const found = new Map<string, O[]>();
  for (const operation of operations)
    for (const register of operation.writes.keys())
      if (found.get(register)?.push(operation) === undefined) found.set(register, [operation]);
  return found;
}

/** The search gives up after it has looked at an operation this many times. Fifty operations need far less. */
const mostLooks = 20_000_000;

/** Searches for an order, depth first. The operations that are done determine the state, so each such set is tried once. */
function hasOrder(history: History, keepsTime: boolean): boolean | null {
  const operations = history.operations.toSorted((a, b) => a.from - b.from);
  const writes = writesIn(history);
  const earlier = predecessorsIn(operations, writes);
  const seen = new Set<string>();
  const open: ReadonlySet<Operation>[] = [new Set()];
  for (let looks = 0; looks < mostLooks;) {
    const from = open.pop();
    if (from === undefined) return false;
    const done = new Set(from);
    const current = (register: string): Value => {
      const last = writes.get(register)?.findLast((write) => done.has(write));
      return last === undefined ? history.first(register) : (last.writes.get(register) ?? null);
    };
    let left: readonly Operation[] = [];
    let ready: readonly Operation[] = [];
    // A read that fits now changes nothing, so taking it at once is never wrong. Neither is a write whose old value nobody needs.
    for (let isMoving = true; isMoving; looks += operations.length) {
      left = operations.filter((each) => !done.has(each));
      if (left.length === 0) return true;
      const deadline = keepsTime
        ? left.reduce((least, { to }) => Math.min(least, to ?? least), Number.POSITIVE_INFINITY)
        : Number.POSITIVE_INFINITY;
      ready = left.filter((each) => each.from <= deadline && earlier.get(each)?.every((other) => done.has(other)));
      const needed = new Set(
        left.flatMap(({ reads }) => (reads !== null && current(reads.register) === reads.value ? reads.register : [])),
      );
      const harmless = ready.filter(({ reads, writes: own }) =>
        reads === null
          ? [...own.keys()].every((register) => !needed.has(register))
          : current(reads.register) === reads.value,
      );
      for (const operation of harmless) done.add(operation);
      isMoving = harmless.length > 0;
    }
    const key = operations.map((each) => Number(done.has(each))).join('');
    if (seen.has(key)) continue;
    seen.add(key);
    const next = (register: string) => writes.get(register)?.filter((write) => !done.has(write)) ?? [];
    for (const write of worthTrying({ left, ready, current, next, earlier })) open.push(new Set(done).add(write));
  }
  return null;
}

/** A search in which only writes are ready, and each replaces a value that a read can still need. */
interface Stuck {
  readonly left: readonly Operation[];
  readonly ready: readonly Operation[];
  readonly current: (register: string) => Value;
  /** The writes of a register that are left. */
  readonly next: (register: string) => readonly Operation[];
  readonly earlier: ReturnType<typeof predecessorsIn>;
}

/**
 * The writes of which one must come next. Begin with any operation, and collect what it waits for, and the reads that a ready write
 * would spoil. Nothing else can help these, so the others can wait (a stubborn set, Valmari 1991). Otherwise writes of different
 * registers would be tried in all combinations.
 */
function worthTrying({ left, ready, current, next, earlier }: Stuck): readonly Operation[] {
  const endsFirst = left.reduce((a, b) =>
    (b.to ?? Number.POSITIVE_INFINITY) < (a.to ?? Number.POSITIVE_INFINITY) ? b : a,
  );
  const spoiledBy = ({ writes }: Operation): readonly Operation[] =>
    left.filter(({ reads }) => reads !== null && writes.has(reads.register) && current(reads.register) === reads.value);
  const linkedTo = (operation: Operation): readonly Operation[] => {
    if (!ready.includes(operation)) return [earlier.get(operation)?.find((each) => left.includes(each)) ?? endsFirst];
    return operation.reads === null ? spoiledBy(operation) : next(operation.reads.register).slice(0, 1);
  };
  const found = new Set([endsFirst]);
  for (const operation of found) for (const other of linkedTo(operation)) found.add(other);
  const comesBack = ({ reads }: Operation): boolean =>
    reads !== null && next(reads.register).some(({ writes }) => writes.get(reads.register) === reads.value);
  return ready.filter((each) => found.has(each) && each.reads === null && spoiledBy(each).every(comesBack));
}

/** What must come before each operation: the last answered one of its process, and the write before it in each register. */
function predecessorsIn(
  inTime: readonly Operation[],
  writes: ReturnType<typeof writesIn>,
): ReadonlyMap<Operation, readonly Operation[]> {
  const last = new Map<string | null, Operation>();
  const found = new Map<Operation, Operation[]>();
  for (const operation of inTime) {
    const own = last.get(operation.process);
    found.set(operation, own === undefined ? [] : [own]);
    if (operation.process !== null && operation.to !== null) last.set(operation.process, operation);
  }
  for (const list of writes.values())
    for (const [i, write] of list.slice(1).entries()) found.get(write)?.push(list[i] as Operation);
  return found;
}

/** Each stale read, with the newest write that was finished before the read began, and that it has missed. */
export function staleReads<O extends Operation>(history: History<O>): ReadonlyMap<O, O> {
  const writes = writesIn(history);
  const pairs = history.operations.flatMap((read) => {
    if (read.reads === null) return [];
    const { register, value } = read.reads;
    const list = (writes.get(register) ?? []).filter(({ from }) => from <= (read.to ?? from));
    const finished = list.findLastIndex(({ to }) => to !== null && to < read.from);
    const missed = list[finished];
    return missed !== undefined && list.slice(finished).every((write) => write.writes.get(register) !== value)
      ? [[read, missed] as const]
      : [];
  });
  return new Map(pairs);
}
