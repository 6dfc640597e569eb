import type { Sentence } from '../../kernel/sentence';
import { type Call, historyLimits, nil } from '../operation';
import { type Edn, ednText, readEdnAt } from './edn';
import { type Events, type HistoryEvent, nemesis } from './events';
import { type Exchange, exchangesIn } from './exchanges';
import { isProblem, numbered, type PlacedOperation, type Problem, problemAt, type Reading, remark } from './reading';
import { callTypes } from './workloads';

/** Where a file has its keys: in `:key`, in values such as `[key value]`, or nowhere. */
type Keys = 'field' | 'pair' | 'none';

const initialLine = /^\s*initial\s+(?=\S+\s*$|["[])/;

/** Reads a file of calls and answers. `eventsIn` knows its syntax. */
export function readCalls(
  lines: readonly string[],
  eventsIn: (lines: readonly string[]) => Events | Problem,
): Reading | Problem {
  const at = lines.findIndex((text) => initialLine.test(text));
  const head = initialLine.exec(lines[at] ?? '');
  const stated = head && readEdnAt(head.input, { line: at + 1, column: head[0].length + 1 });
  if (stated && isProblem(stated)) return stated;
  const read = eventsIn(stated ? lines.with(at, '') : lines);
  if (isProblem(read)) return read;
  const exchanges = exchangesIn(read.events);
  if (isProblem(exchanges)) return exchanges;
  if (exchanges.length === 0) return problemAt({ line: 1, column: 1 }, '', 'notation.expected.client');
  const keys = keysOf(exchanges.map(({ call }) => call));
  const operations = operationsOf(exchanges, keys);
  if (isProblem(operations)) return operations;
  const usual = beginsEmpty(exchanges, operations) ? '""' : nil;
  const initial = { value: stated ? ednText(stated.value) : usual, isAssumed: false };
  return (
    appendToOtherThanText(operations, initial.value) ?? {
      operations: numbered(operations.map((each) => ({ ...each, initial }))),
      remarks: [
        remark('notation.calls', { count: exchanges.length }),
        remark(`notation.keys.${keys}`, { value: initial.value }),
        ...countsOf(exchanges, read.events),
        ...read.remarks,
      ],
    }
  );
}

function countsOf(exchanges: readonly Exchange[], events: readonly HistoryEvent[]): readonly Sentence[] {
  const count = (type: string): number => exchanges.filter(({ answer }) => (answer?.type ?? ':info') === type).length;
  return [
    remark('notation.failed', { count: count(':fail') }),
    remark('notation.open', { count: count(':info') }),
    remark('notation.nemesis', { count: events.filter(({ process }) => process === nemesis).length }),
  ].filter(({ values }) => values.count !== 0);
}

const textOf = (value: Edn | undefined): string => (value === undefined ? nil : ednText(value));
const isPair = (value: Edn | undefined): boolean => value?.kind === 'vector' && value.items.length === 2;
const isRead = ({ f }: HistoryEvent): boolean => callTypes.get(f) === 'read';
const isText = (value: string): boolean => value.startsWith('"');

/** A register can hold vectors too. But then a read asks with `nil`, and a compare-and-set expects a vector. */
function keysOf(calls: readonly HistoryEvent[]): Keys {
  if (calls.some(({ key }) => key !== undefined)) return 'field';
  const [reads, changes] = [calls.filter(isRead), calls.filter((call) => !isRead(call))];
  if (reads.some(({ value }) => isPair(value) && textOf(value?.items[1]) === nil)) return 'pair';
  const hasKey = ({ f, value }: HistoryEvent): boolean => {
    const [key, rest] = value?.items ?? [];
    return isPair(value) && key?.kind === 'atom' && key.text !== nil && (f !== ':cas' || isPair(rest));
  };
  if (!calls.some(hasKey) || !changes.every(hasKey)) return 'none';
  return changes.some(({ f }) => f === ':cas') || reads.every(({ value }) => textOf(value) !== nil) ? 'pair' : 'none';
}

/** Porcupine's store answers a `:get` of a missing key with an empty text, and never with `nil`. */
const beginsEmpty = (exchanges: readonly Exchange[], operations: readonly PlacedOperation[]): boolean =>
  exchanges.every(({ call }) => [':get', ':put', ':append'].includes(call.f)) &&
  operations.every(({ value }) => value === null || isText(value));

function appendToOtherThanText(operations: readonly PlacedOperation[], initial: string): Problem | null {
  const appended = new Set(operations.flatMap(({ type, key }) => (type === 'append' ? key : [])));
  for (const { type, key, value, position } of operations) {
    if (!appended.has(key) || value === null) continue;
    const other = [value, initial].find((each) => each !== nil && !isText(each));
    if (other !== undefined || (type === 'append' && value === nil))
      return problemAt(position, other ?? nil, 'notation.expected.text');
  }
  return null;
}

/** A call that ends with `:fail` has not happened. That also holds for a `:cas`, which can fail for any reason. */
function operationsOf(exchanges: readonly Exchange[], keys: Keys): readonly PlacedOperation[] | Problem {
  const operations: PlacedOperation[] = [];
  for (const exchange of exchanges.filter(({ answer }) => answer?.type !== ':fail')) {
    if (operations.length === historyLimits.calls)
      return problemAt(exchange.call, exchange.call.f, 'history.expected.fewer', { most: historyLimits.calls });
    const operation = operationOf(exchange, keys);
    if (isProblem(operation)) return operation;
    operations.push(operation);
  }
  return operations;
}

function operationOf({ call, answer, from, to }: Exchange, keys: Keys): PlacedOperation | Problem {
  const { key, value } = partsOf(call, keys);
  if (key === undefined) return problemAt(call, textOf(call.value), 'notation.expected.key');
  const ok = answer?.type === ':ok' ? answer : undefined;
  if (ok && !isAnswerTo(call, ok, keys))
    return problemAt(ok, ok.value ? ednText(ok.value) : '', 'notation.expected.answer', { line: call.line });
  const meant = callOf(call, isRead(call) ? ok && partsOf(ok, keys).value : value);
  if (isProblem(meant)) return meant;
  const { line, column, process } = call;
  return {
    line,
    position: { line, column },
    client: process.replace(/^\d/, 'P$&'),
    key,
    from,
    to: (ok && to) ?? null,
    isRecorded: true,
    isExact: true,
    ...meant,
  };
}

type Parts = { readonly key: string | undefined; readonly value: Edn | undefined };

function partsOf({ f, key, value }: HistoryEvent, keys: Keys): Parts {
  if (keys === 'none') return { key: 'x', value };
  if (keys === 'field') return { key: key && ednText(key), value };
  // Some tests write [key old new].
  if (f === ':cas' && value?.kind === 'vector' && value.items.length === 3)
    return { key: textOf(value.items[0]), value: { ...value, items: value.items.slice(1) } };
  return isPair(value) ? { key: textOf(value?.items[0]), value: value?.items[1] } : { key: undefined, value };
}

/** An answer that changes the arguments belongs to a model that we do not know, such as a register with versions. */
function isAnswerTo(call: HistoryEvent, answer: HistoryEvent, keys: Keys): boolean {
  const [asked, told] = [partsOf(call, keys), partsOf(answer, keys)];
  if ((told.key ?? asked.key) !== asked.key) return false;
  const isSame = textOf(told.value) === textOf(asked.value);
  if (!isRead(call)) return isSame || textOf(told.value) === nil;
  if (told.value === undefined || (keys === 'pair' && told.key === undefined)) return false;
  return isSame || (asked.value?.kind ?? 'atom') === 'atom';
}

function callOf(event: HistoryEvent, value: Edn | undefined): Call | Problem {
  const type = callTypes.get(event.f) ?? 'read';
  if (type === 'read') return { type, value: value === undefined ? null : ednText(value) };
  if (value === undefined) return problemAt(event, '', 'notation.expected.value');
  if (type !== 'cas') return { type, value: ednText(value) };
  if (!isPair(value)) return problemAt(value, ednText(value), 'notation.expected.cas');
  return { type, expected: textOf(value.items[0]), value: textOf(value.items[1]), hasFailed: false };
}
