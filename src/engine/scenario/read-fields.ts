import {
  type ErrorCode,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Pair,
  Parser,
  parseDocument,
  type YAMLMap,
} from 'yaml';
import { expectedSentence } from '../contract/dialect';
import { oncePer } from '../kernel/once-per';
import { scenarioLimits } from './limits';
import type { Locate, Parts } from './parts';
import type { Diagnostic, Place } from './problem';
import { type Flaw, type Manner, properYaml } from './proper-yaml';

export type ReadFields =
  | { readonly ok: true; readonly fields: Parts['fields']; readonly locate: Locate }
  | { readonly ok: false; readonly problems: readonly Diagnostic[] };

/** Reads the lines of front matter as YAML. `start` is the place of the first one. */
export function readFields(lines: readonly string[], start: Omit<Place, 'column'>, manner: Manner): ReadFields {
  const proper = properYaml(lines, manner);
  const yaml = typeof proper === 'string' ? (hiddenNesting(proper) ?? proper) : proper;
  if (typeof yaml !== 'string') {
    const { line, column, cause } = yaml;
    const expected = cause === 'nesting' ? `scenario.nesting ${scenarioLimits.nesting}` : `scenario.yaml ${cause}`;
    return wrong({ ...start, line: start.line + line, column: column + 1 }, lines[line]?.slice(column) ?? '', expected);
  }
  const lineCounter = new LineCounter();
  // Read every scalar as text: as a number, the zxid 1.10 would become 1.1. The library's check of keys takes quadratic time.
  const parsed = parseDocument(yaml, { schema: 'failsafe', lineCounter, prettyErrors: false, uniqueKeys: false });
  const placeAt = (offset: number): Place => {
    const { line, col } = lineCounter.linePos(offset);
    return { ...start, line: start.line + Math.max(0, line - 1), column: Math.max(1, col) };
  };
  const wrongAt = (offset: number, expected: string): ReadFields =>
    wrong(placeAt(offset), yaml.slice(offset), expected);
  // Later errors usually follow from the first. A long path is a good key, although YAML does not allow it.
  const error = [...parsed.errors, ...parsed.warnings].find(({ code }) => code !== 'KEY_OVER_1024_CHARS');
  if (error !== undefined) return wrongAt(error.pos[0], `scenario.yaml ${causes[error.code] ?? 'text'}`);
  const root = parsed.contents;
  const isEmpty = root === null || (isScalar(root) && root.value === '');
  if (!isEmpty && !isMap(root)) return wrongAt(startOf(root) ?? 0, 'scenario.frontMatterMap');
  const fault = faultIn(root);
  if (fault !== null) return wrongAt(startOf(fault.node) ?? 0, fault.expected);
  const fields: Parts['fields'] = isEmpty ? {} : parsed.toJS();
  const locate: Locate = (path, found) => {
    const place = placeAt(offsetOf(root, path, found));
    const isTopKey = path.length === 1 && path[0] === found;
    const typed = isTopKey ? spellingIn(lines[place.line - start.line] ?? '', found) : found;
    return typed === found ? place : { ...place, found: typed };
  };
  return { ok: true, fields, locate };
}

/** The keys of the top level are read in lower case. */
function spellingIn(line: string, key: string): string {
  const index = line.toLowerCase().indexOf(key);
  return index === -1 ? key : line.slice(index, index + key.length);
}

/** A shorter text cannot exhaust the call stack. */
const harmlessLength = 400;

/**
 * The library also nests what is no YAML, such as `[a: b: c: …`, and closes all levels by recursion. So this reads one token at a time.
 * Proper YAML needs at most two entries of the parser's stack for each level.
 */
function hiddenNesting(yaml: string): Flaw | null {
  if (yaml.length < harmlessLength) return null;
  const parser = new Parser();
  for (const token of new Lexer().lex(yaml)) {
    Array.from(parser.next(token));
    if (parser.stack.length <= 3 * scenarioLimits.nesting) continue;
    return { line: yaml.slice(0, parser.offset).split('\n').length - 1, column: 0, cause: 'nesting' };
  }
  return null;
}

const wrong = (place: Place, rest: string, expected: string): ReadFields => ({
  ok: false,
  problems: [{ ...place, found: /^[^\n]{0,40}/.exec(rest)?.[0].trimEnd() ?? '', expected: expectedSentence(expected) }],
});

/** What a user can do about an error of the library. For the other errors, quotes around the text help. */
const causes: Readonly<Partial<Record<ErrorCode, string>>> = {
  BAD_DQ_ESCAPE: 'escape',
  BAD_INDENT: 'indentation',
  BLOCK_AS_IMPLICIT_KEY: 'indentation',
  BLOCK_IN_FLOW: 'sign',
  MISSING_CHAR: 'sign',
  MULTILINE_IMPLICIT_KEY: 'sign',
  MULTIPLE_DOCS: 'sign',
  TAB_AS_INDENT: 'indentation',
};

/** Finds an alias, or a key that is no text or comes twice. A few aliases could expand to gigabytes. */
function faultIn(node: unknown): { readonly node: unknown; readonly expected: string } | null {
  if (isAlias(node)) return { node, expected: 'scenario.noAlias' };
  for (const item of isSeq(node) ? node.items : []) {
    const fault = faultIn(item);
    if (fault !== null) return fault;
  }
  if (!isMap(node)) return null;
  for (const pair of node.items) {
    if (!isScalar(pair.key)) return { node: pair.key ?? pair.value, expected: 'scenario.yaml text' };
    if (pairsOf(node).get(String(pair.key.value)) !== pair) return { node: pair.key, expected: 'scenario.yaml twice' };
    const fault = faultIn(pair.value);
    if (fault !== null) return fault;
  }
  return null;
}

/** The first pair for each key. */
const pairsOf = oncePer(
  ({ items }: YAMLMap): ReadonlyMap<string, Pair> =>
    new Map(items.toReversed().map((pair) => [isScalar(pair.key) ? String(pair.key.value) : '', pair])),
);

function offsetOf(root: unknown, path: readonly (string | number)[], found: string): number {
  let offset = 0;
  let node: unknown = root;
  path.forEach((step, i) => {
    const pair = isMap(node) ? pairsOf(node).get(String(step)) : undefined;
    const next = isSeq(node) ? node.items[Number(step)] : pair?.value;
    const isKeyMeant = i === path.length - 1 && pair !== undefined && found === String(step);
    offset = startOf(isKeyMeant ? pair.key : next) ?? startOf(pair?.key) ?? offset;
    node = next;
  });
  return offset;
}

const startOf = (node: unknown): number | null => (isNode(node) ? (node.range?.[0] ?? null) : null);
