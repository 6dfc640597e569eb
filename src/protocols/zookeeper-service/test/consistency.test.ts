import { describe, expect, it } from 'vitest';
import { type Dice, diceOf } from '../../../engine/kernel/dice';
import {
  type History,
  type Operation,
  staleReads,
  type Value,
  type Verdict,
  verdictOn,
  verdicts,
} from '../explain/history/consistency';

type Time = readonly [from: number, to: number | null];

const write = (process: string | null, [from, to]: Time, values: Readonly<Record<string, Value>>): Operation => ({
  ...{ process, from, to, writes: new Map(Object.entries(values)), reads: null },
});
const read = (process: string, [from, to]: Time, register: string, value: Value): Operation => ({
  ...{ process, from, to, writes: new Map(), reads: { register, value } },
});
/** No register exists at first. */
const historyOf = (...operations: readonly Operation[]): History => ({ operations, first: () => null });

describe('the verdict on a history', () => {
  const x1 = write('A', [0, 1], { x: 1 });
  it.each<[string, Verdict, readonly Operation[]]>([
    ['nothing happens', 'linearizable', []],
    ['a read sees a finished write', 'linearizable', [x1, read('B', [2, 3], 'x', 1)]],
    ['a read misses a write that overlaps it', 'linearizable', [x1, read('B', [0.5, 3], 'x', null)]],
    ['a read misses a finished write', 'sequential', [x1, read('B', [2, 3], 'x', null)]],
    ['a client misses its own write', 'neither', [x1, read('A', [2, 3], 'x', null)]],
    ['a client goes back in time', 'neither', [x1, read('B', [2, 3], 'x', 1), read('B', [4, 5], 'x', null)]],
    ['a read sees what nobody wrote', 'neither', [x1, read('B', [2, 3], 'x', 7)]],
    [
      'one client sees an open write, and a later one does not',
      'sequential',
      [write('A', [0, 9], { x: 1 }), read('B', [1, 2], 'x', 1), read('C', [3, 4], 'x', null)],
    ],
    [
      'a write without an answer happens after the next read of its client',
      'linearizable',
      [write('A', [0, null], { x: 1 }), read('A', [2, 3], 'x', null), read('A', [4, 5], 'x', 1)],
    ],
    [
      'two clients each miss the write of the other',
      'neither',
      [x1, write('B', [0, 1], { y: 2 }), read('A', [2, 3], 'y', null), read('B', [2, 3], 'x', null)],
    ],
    [
      'a client sees half of a multi',
      'neither',
      [write('A', [0, 9], { x: 1, y: 1 }), read('B', [1, 2], 'x', 1), read('B', [3, 4], 'y', null)],
    ],
  ])('%s: %s', (_, verdict, operations) => expect(verdictOn(historyOf(...operations))).toBe(verdict));

  it('is that of a search through all orders, and no linearizable history has a stale read', () => {
    const dice = diceOf(1, 'histories');
    const found: Verdict[] = [];
    for (let i = 0; i < 2500; i++) {
      const history = drawHistory(dice);
      const verdict = isExplained(history, true)
        ? 'linearizable'
        : isExplained(history, false)
          ? 'sequential'
          : 'neither';
      const isRight = verdictOn(history) === verdict && (verdict !== 'linearizable' || staleReads(history).size === 0);
      if (!isRight) expect(history.operations).toBe(verdict);
      found.push(verdict);
    }
    for (const verdict of verdicts) expect(found.filter((each) => each === verdict).length).toBeGreaterThan(200);
  });

  // All writes overlap, and each has a read that must come before it. So there are 2^24 sets of writes to try.
  const registers = Array.from({ length: 24 }, (_, i) => `r${i}`);
  const creations = registers.map((register, i) => write(`W${i}`, [i / 100, 99], { [register]: i }));
  const misses = registers.map((register, i) => read('R', [3 + 2 * i, 4 + 2 * i], register, null));
  const deletion = write(null, [0.5, 99], Object.fromEntries(registers.map((register) => [register, null])));
  it.each<[Verdict, readonly Operation[]]>([
    ['neither', [read('R', [1, 2], 'r0', 0), read('R', [98, 99], 'r1', 1), read('R', [0.8, 0.9], 'r2', 2)]],
    ['neither', [deletion, read('R', [1, 2], 'other', 7)]],
    ['linearizable', [deletion, read('R', [1, 2], 'r23', 23)]],
  ])('is exact for fifty operations that are hard: %s', (verdict, more) => {
    expect(verdictOn(historyOf(...creations, ...misses, ...more))).toBe(verdict);
  });
});

describe('a stale read', () => {
  const writes = [write('A', [0, 1], { x: 1 }), write('A', [2, 3], { x: 2 }), write('A', [4, 9], { x: null })];
  const missedBy = (one: Operation): number => writes.indexOf(staleReads(historyOf(...writes, one)).get(one) ?? one);

  it('names the newest write that was finished before it began', () => {
    expect(missedBy(read('B', [1.5, 1.8], 'x', null))).toBe(0);
    expect(missedBy(read('B', [3.2, 3.5], 'x', null))).toBe(1);
    expect(missedBy(read('B', [5, 6], 'x', 1))).toBe(1);
  });

  it('is not one that sees that write or a later one, or that reads another register', () => {
    const fresh = [read('B', [5, 6], 'x', 2), read('B', [5, 6], 'x', null), read('B', [2.5, 6], 'x', 1)];
    expect([...fresh, read('B', [5, 6], 'y', null)].map(missedBy)).toEqual([-1, -1, -1, -1]);
  });
});

/** Up to eight operations of three clients on two registers. A read returns any value that its register ever has. */
function drawHistory(dice: Dice): History {
  const drawTime = (i: number): Time => [i, dice.isLucky(0.1) ? null : i + dice.pick([0.5, 0.5, 1, 2.5, 6])];
  const instants = Array.from({ length: dice.number(3, 8) }, (_, i) => i);
  const written = instants.filter(() => dice.isLucky(0.5));
  const writes = written.map((i) => {
    const registers = dice.pick([['x'], ['x'], ['y'], ['x', 'y']]);
    const values = registers.map((register) => [register, dice.isLucky(0.3) ? null : i]);
    return write(dice.pick(['A', 'B', 'C', null]), drawTime(i), Object.fromEntries(values));
  });
  const reads = instants
    .filter((i) => !written.includes(i))
    .map((i) => {
      const register = dice.pick(['x', 'y']);
      const value = dice.pick([null, ...writes.map((each) => each.writes.get(register) ?? null)]);
      return read(dice.pick(['A', 'B', 'C']), [i, drawTime(i)[1] ?? i + 1], register, value);
    });
  return historyOf(...(dice.isLucky(0.1) ? writes.toReversed() : writes), ...reads);
}

/** The definition itself: tries every operation as the next one. */
function isExplained({ operations, first }: History, keepsTime: boolean): boolean {
  const mustPrecede = (a: Operation, b: Operation): boolean =>
    (keepsTime && a.to !== null && a.to < b.from) ||
    (a.process !== null && a.process === b.process && a.to !== null && a.from < b.from) ||
    (operations.indexOf(a) < operations.indexOf(b) && [...a.writes.keys()].some((register) => b.writes.has(register)));
  const goesOn = (left: readonly Operation[], values: ReadonlyMap<string, Value>): boolean =>
    left.length === 0 ||
    left.some((next) => {
      const { reads, writes } = next;
      const fits =
        reads === null ||
        reads.value === (values.has(reads.register) ? values.get(reads.register) : first(reads.register));
      const rest = left.filter((each) => each !== next);
      return fits && !rest.some((each) => mustPrecede(each, next)) && goesOn(rest, new Map([...values, ...writes]));
    });
  return goesOn(operations, new Map());
}
