import { assert } from '../kernel/assert';
import { linearize, possibleValues } from './consistency';
import type { Budget } from './find-orders';
import { byEnd, canWrite, endOf, isQuestion, neededBy, type Operation, precedes, valueAfter } from './operation';
import { type PlainConflict, plainConflict } from './plain-conflict';

export type Conflict =
  | PlainConflict
  /** Only an order that reverses two operations of a client, whose times touch, explains the answer of `reader`. */
  | { readonly kind: 'reversed'; readonly reader: Operation; readonly others: readonly Operation[] }
  /**
   * The earlier answers leave only `values` for the reader, or null if they are too many to find. It is `cornered` if none of them
   * fits. A compare-and-set that can find its value `spoils` one of those answers instead.
   */
  | {
      readonly kind: 'cornered' | 'spoils';
      readonly reader: Operation;
      readonly values: readonly string[] | null;
      readonly others: readonly Operation[];
    };

/** More marks would explain nothing. */
const mostOthers = 5;

/** Explains a No of `linearize`. */
export function conflictIn(among: readonly Operation[], budget: Budget): Conflict {
  const isOneKey = among.every(({ key }) => key === among[0]?.key);
  const plain = isOneKey ? plainConflict(among) : null;
  if (plain !== null) return plain;
  const operations = among.filter((each) => !isQuestion(each)).sort(byEnd);
  const answers = shortestFailure(operations, budget);
  const [reader, earlier] = [answers.at(-1), answers.slice(0, -1)];
  assert(reader !== undefined, 'a history without answers is linearizable');
  const rest = operations.filter((each) => each !== reader && each.from <= endOf(reader));
  const values = !isOneKey
    ? []
    : possibleValues([...withAnswers(rest, earlier), { ...reader, type: 'read', value: null }], budget);
  const needed = neededAnswers(
    earlier,
    (kept) => linearize([...withAnswers(rest, kept), reader], budget).holds === false,
  );
  const sources = [...needed, reader].flatMap((each) => sourceOf(each, rest) ?? []);
  const others = [...new Set([...needed, ...sources])].slice(0, mostOthers);
  const fitsAnyValue = reader.type === 'write' || reader.type === 'append';
  if (values !== null && (values.length === 0 || fitsAnyValue)) return { kind: 'reversed', reader, others };
  const kind = values?.some((value) => valueAfter(reader, value) !== null) ? 'spoils' : 'cornered';
  return { kind, reader, values, others };
}

/** The operations that the explanation speaks of, by their lines. */
export function markedIn(conflict: Conflict): readonly Operation[] {
  const write = 'write' in conflict && conflict.write !== null ? [conflict.write] : [];
  const witness = conflict.kind === 'stale' ? [conflict.witness] : [];
  const others = 'others' in conflict ? conflict.others : [];
  return [...write, ...witness, ...others, conflict.reader].sort((a, b) => a.line - b.line);
}

/** Forgets all other answers. That only allows more orders, so what still has none proves the No. */
function withAnswers(operations: readonly Operation[], answers: readonly Operation[]): readonly Operation[] {
  const kept = new Set(answers);
  return operations.map((each) => (kept.has(each) ? each : { ...each, to: null }));
}

/** The answers up to the first that no order explains. */
function shortestFailure(operations: readonly Operation[], budget: Budget): readonly Operation[] {
  let [fits, fails] = [0, operations.filter(({ to }) => to !== null).length];
  while (fails - fits > 1) {
    const middle = (fits + fails) >> 1;
    if (linearize(withAnswers(operations, operations.slice(0, middle)), budget).holds === false) fails = middle;
    else fits = middle;
  }
  return operations.slice(0, fails);
}

/** How far back we look for them. Each answer takes a search. */
const mostTried = 20;

/** The latest answers without which there would be an order. */
function neededAnswers(
  answers: readonly Operation[],
  fails: (kept: readonly Operation[]) => boolean,
): readonly Operation[] {
  const needed: Operation[] = [];
  for (const [i, answer] of [...answers.entries()].slice(-mostTried).reverse())
    if (needed.length < mostOthers && !fails([...answers.slice(0, i), ...needed])) needed.push(answer);
  return needed;
}

function sourceOf(reader: Operation, operations: readonly Operation[]): Operation | undefined {
  const value = neededBy(reader);
  return operations.findLast(
    (each) => value !== null && each.key === reader.key && canWrite(each, value) && !precedes(reader, each),
  );
}
