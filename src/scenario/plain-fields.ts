import { expectedSentence } from '../kernel/dialect';
import { type Cut, cutWith, linesBefore, type Source } from './cut';
import type { Locate, Parts } from './parts';
import type { Diagnostic, Place } from './problem';

/**
 * Splits a scenario like `cutScenario`, but reads only the YAML that scenarios need: maps with one field a line, lines
 * of text after `|`, and texts, lists and maps within a line. The YAML library is too large for the page.
 */
export const cutPlain = (source: Source): Cut => cutWith(readFields, source);

type Path = readonly (string | number)[];
type Fields = Readonly<Record<string, unknown>>;

/** A line with its indentation. `at` is the position of the next character. */
interface Row {
  readonly text: string;
  readonly line: number;
  at: number;
}

interface Reading {
  readonly rows: readonly Row[];
  next: number;
  /** The place of each key and value, by path. */
  readonly places: Map<string, { readonly key: Place | null; readonly value: Place }>;
  readonly placeOf: (row: Row) => Place;
  readonly problems: Diagnostic[];
}

function readFields(file: string, yaml: string, body: Omit<Parts, 'fields'>): Cut {
  const rows = yaml
    .split('\n')
    .map((text, i): Row => ({ text, line: i + 1 + linesBefore, at: text.search(/\S|$/) }))
    .filter(({ text }) => !/^\s*(?:#.*)?$/.test(text));
  const placeOf = ({ line, at }: Row): Place => ({ file, line, column: at + 1 });
  const reading: Reading = { rows, next: 0, places: new Map(), placeOf, problems: [] };
  const fields = readMap(reading, rows[0]?.at ?? 0, []);
  const start = { file, line: 1 + linesBefore, column: 1 };
  return reading.problems.length > 0
    ? { ok: false, problems: reading.problems.slice(0, 1) }
    : { ok: true, parts: { fields, ...body }, locate: locateIn(reading, start) };
}

const locateIn =
  ({ places }: Reading, start: Place): Locate =>
  (path, found) => {
    for (let length = path.length; length > 0; length--) {
      const place = places.get(JSON.stringify(path.slice(0, length).map(String)));
      if (place === undefined) continue;
      const isKeyMeant = length === path.length && found === String(path[length - 1]);
      return (isKeyMeant ? place.key : null) ?? place.value;
    }
    return start;
  };

/** Reads the lines with this indentation, and those below them. */
function readMap(reading: Reading, indent: number, path: Path): Fields {
  const entries = new Map<string, unknown>();
  for (let row = reading.rows[reading.next]; row !== undefined; row = reading.rows[reading.next]) {
    if (row.at < indent) break;
    reading.next++;
    const place = reading.placeOf(row);
    const key = row.at === indent ? readKey(row, blockText) : null;
    if (key === null || entries.has(key)) {
      reject(reading, place, row);
      break;
    }
    const below = reading.rows[reading.next];
    const isEmpty = /^\s*(?:#.*)?$/.test(row.text.slice(row.at));
    const isMap = isEmpty && below !== undefined && below.at > indent;
    note(reading, [...path, key], place, isMap ? below : row);
    entries.set(
      key,
      isMap ? readMap(reading, below.at, [...path, key]) : isEmpty ? '' : readLast(reading, row, path, key),
    );
  }
  return Object.fromEntries(entries);
}

/** Reads the value at the end of a line. */
function readLast(reading: Reading, row: Row, path: Path, key: string): unknown {
  if (take(row, /\|\s*$/y) !== null) return readLines(reading, row.text.search(/\S/));
  const value = readValue(reading, row, [...path, key], blockText);
  if (!/^(?:\s+#.*|\s*)$/.test(row.text.slice(row.at))) reject(reading, reading.placeOf(row), row);
  return value;
}

/** Reads the lines that are indented more than their key. Like everywhere, it skips empty lines and comments. */
function readLines(reading: Reading, indent: number): string {
  const start = reading.rows[reading.next]?.at ?? 0;
  let text = '';
  for (let row = reading.rows[reading.next]; row !== undefined && row.at > indent; row = reading.rows[++reading.next])
    text += `${row.text.slice(Math.min(start, row.at))}\n`;
  return text;
}

const doubleQuoted = /"(?:[^"\\]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"/y;
const singleQuoted = /'(?:[^']|'')*'/y;
/** Texts without quotes. Inside brackets they also end at a comma or a bracket. */
const blockText = /(?![-?:](?:\s|$))[^\s,[\]{}#&*!|>'"%@`](?:(?!:(?:\s|$)|\s+#|\s*$).)*/y;
const flowText = /(?![-?:](?:[\s,[\]{}]|$))[^\s,[\]{}#&*!|>'"%@`](?:(?!:(?:[\s,[\]{}]|$)|\s+#|\s*(?:[,[\]{}]|$)).)*/y;

/** Takes what matches at the current position. */
function take(row: Row, pattern: RegExp): string | null {
  pattern.lastIndex = row.at;
  const found = pattern.exec(row.text)?.[0] ?? null;
  row.at += found?.length ?? 0;
  return found;
}

function readText(row: Row, plain: RegExp): string | null {
  const double = take(row, doubleQuoted);
  if (double !== null) return String(JSON.parse(double.replaceAll('\t', '\\t')));
  return take(row, singleQuoted)?.slice(1, -1).replaceAll("''", "'") ?? take(row, plain);
}

/** Reads a key with its colon. */
function readKey(row: Row, plain: RegExp): string | null {
  const key = readText(row, plain);
  return key !== null && take(row, /\s*:(?:\s+|$)/y) !== null ? key : null;
}

function readValue(reading: Reading, row: Row, path: Path, plain: RegExp): unknown {
  if (take(row, /\[\s*/y) !== null) {
    const items: unknown[] = [];
    readItems(reading, row, /\]/y, () => {
      note(reading, [...path, items.length], null, row);
      items.push(readValue(reading, row, [...path, items.length], flowText));
    });
    return items;
  }
  if (take(row, /\{\s*/y) !== null) {
    const entries = new Map<string, unknown>();
    readItems(reading, row, /\}/y, () => {
      const place = reading.placeOf(row);
      const key = readKey(row, flowText);
      if (key === null || entries.has(key)) return reject(reading, place, row);
      note(reading, [...path, key], place, row);
      entries.set(key, readValue(reading, row, [...path, key], flowText));
    });
    return Object.fromEntries(entries);
  }
  const text = readText(row, plain);
  if (text === null) reject(reading, reading.placeOf(row), row);
  return text;
}

/** Reads items and their commas up to the closing bracket. */
function readItems(reading: Reading, row: Row, end: RegExp, readItem: () => void): void {
  while (take(row, end) === null) {
    readItem();
    take(row, /\s*/y);
    const isLast = row.text.slice(row.at).search(end) === 0;
    if (!isLast && take(row, /,\s*/y) === null) reject(reading, reading.placeOf(row), row);
    if (reading.problems.length > 0) return;
  }
}

function note({ places, placeOf }: Reading, path: Path, key: Place | null, value: Row): void {
  places.set(JSON.stringify(path.map(String)), { key, value: placeOf(value) });
}

function reject({ problems }: Reading, place: Place, { text }: Row): void {
  const found = text.slice(place.column - 1, place.column + 39).trimEnd();
  problems.push({ ...place, found, expected: expectedSentence('scenario.field') });
}
