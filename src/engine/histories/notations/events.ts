import type { Sentence } from '../../kernel/sentence';
import type { Position } from '../operation';
import { listed } from '../verdict-text';
import { type Edn, ednText, fieldsOf, readEdn, readEdnAt } from './edn';
import { isProblem, type Problem, problemAt, remark } from './reading';
import { callTypes } from './workloads';

/** A call or an answer, with Jepsen's names for its fields. */
export interface HistoryEvent extends Position {
  readonly process: string;
  readonly type: string;
  readonly f: string;
  readonly key: Edn | undefined;
  readonly value: Edn | undefined;
}

export interface Events {
  readonly events: readonly HistoryEvent[];
  readonly remarks: readonly Sentence[];
}

export const nemesis = ':nemesis';

const usualFields = new Set([':process', ':type', ':f', ':key', ':value', ':time', ':index', ':error', ':exception']);

const untagged = (value: Edn): Edn => (value.kind === 'tagged' && value.items[0] ? untagged(value.items[0]) : value);

/** Some tools convert these events to JSON, which we only recognize to refuse it. */
export const jsonEvent: RegExp = /"type" ?: ?":?invoke"/;

/** The events of one vector of maps, or of maps that follow each other. */
export function eventsInEdn(lines: readonly string[]): Events | Problem {
  const json = lines.findIndex((text) => jsonEvent.test(text));
  if (json !== -1) return problemAt({ line: json + 1, column: 1 }, 'JSON', 'notation.expected.edn');
  const values = readEdn(lines.join('\n').trimEnd());
  if (isProblem(values)) return values;
  const [first, second] = values.map(untagged);
  if (first?.kind === 'vector' && second) return problemAt(second, ednText(second), 'notation.expected.oneHistory');
  const events: HistoryEvent[] = [];
  const ignored = new Set<string>();
  for (const item of first?.kind === 'vector' ? first.items : values) {
    const map = untagged(item);
    const fields = fieldsOf(map);
    const [process, type, f] = [fields.get(':process'), fields.get(':type')?.text ?? '', fields.get(':f')];
    if (map.kind !== 'map' || !process || !f || !/^:(?:invoke|ok|fail|info)$/.test(type))
      return problemAt(item, ednText(item), 'notation.expected.event');
    for (const name of fields.keys()) if (type === ':invoke' && !usualFields.has(name)) ignored.add(name);
    events.push({
      line: item.line,
      column: item.column,
      process: ednText(process),
      type,
      f: ednText(f),
      key: fields.get(':key'),
      value: fields.get(':value'),
    });
  }
  return { events, remarks: ignored.size === 0 ? [] : [remark('notation.fields', { fields: listed([...ignored]) })] };
}

const rowStart = String.raw`(?:^|(jepsen\.[a-z.]{1,30})(?:: \[[\d ]{1,30}\])?)[ \t\xa0:-]{0,40}?`;
const gap = String.raw`[^\S\n]{1,40}`;

/** The logger if there is one, then the process, the type and the function. */
export const eventRow: RegExp = new RegExp(
  String.raw`${rowStart}(\d+|(?!:type\b):[\w-]+)${gap}(:(?:invoke|ok|fail|info))${gap}(\S+)`,
  'm',
);
/** What is left of a row that is cut off or damaged. */
const brokenRow =
  /^\s*\d+\s+:|jepsen\.util[\s:-]+\d+\s*(?::|$)|(?:\d\s+|:)(?:invoke|ok|fail|info)\s+:?(?:read|write|cas|get|put|append)\b|(?:^|\t):(?:invoke|ok|fail|info)\t/;
/** Between two events, these show that lines are missing, or that another test begins. */
const interruption = /^\s*(?:\.{3,}|…+)\s*$|jepsen\.core\W+Running test/;

/** The events of Jepsen's history.txt, or of its log. */
export function eventsInRows(lines: readonly string[]): Events | Problem {
  const rows = lines.map((text) => eventRow.exec(text));
  // The analysis at the end of a log repeats rows, without the logger.
  const analysis = lines.findIndex((text) => /Linearizable prefix was/i.test(text));
  const end = analysis > rows.findIndex(Boolean) ? analysis : lines.length;
  const last = rows.findLastIndex((row, i) => row !== null && (i < end || row[1] !== undefined));
  const events: HistoryEvent[] = [];
  const skipped: number[] = [];
  for (const [i, text] of lines.entries()) {
    const [row, start] = [rows[i], { line: i + 1, column: 1 }];
    if (events.length > 0 && i < last && (i === end || interruption.test(text)))
      return problemAt(start, text, 'notation.expected.oneHistory');
    if (/^\s*(?:[#;]|$)/.test(text)) continue;
    if (row && i < end) {
      const event = eventOf(row, start);
      if (isProblem(event)) return event;
      events.push(event);
    } else if (i < end && brokenRow.test(text)) return problemAt(start, text, 'notation.expected.row');
    else skipped.push(start.line);
  }
  const facts = { count: skipped.length, line: skipped[0] ?? 0 };
  return { events, remarks: skipped.length === 0 ? [] : [remark('notation.skipped', facts)] };
}

function eventOf(row: RegExpExecArray, { line, column }: Position): HistoryEvent | Problem {
  const [head, , process = '', type = '', f = ''] = row;
  const event = { line, column, process, type, f, key: undefined, value: undefined };
  // Their values do not matter, and need not be EDN.
  if (process === nemesis || type === ':fail' || type === ':info' || !callTypes.has(f)) return event;
  const read = readEdnAt(row.input, { line, column: row.index + head.length + 1 });
  if (isProblem(read)) return read;
  // Only the column of errors, or a comment, can follow.
  if (!/^ *\t|^\s*(?:$|[:;#])/.test(read.rest)) return problemAt(event, row.input, 'notation.expected.row');
  return { ...event, value: read.value };
}
