import { typedQuoteAt } from '../text/typed-quotes';
import { halfWidth, isAscii } from '../text/typed-signs';
import { scenarioLimits } from './limits';

/** A mistake that the YAML library would report at a later place, or only after much work. Both numbers count from 0. */
export interface Flaw {
  readonly line: number;
  readonly column: number;
  readonly cause: 'quote' | 'bracket' | 'nesting';
}

export interface Manner {
  /** Whether other quotes and full-width signs stand for those of YAML. If not, only spaces and indentation change. */
  readonly isTyped: boolean;
  /** Whether empty lines and lines with `#` are no part of a text after `|`. */
  readonly skipsComments: boolean;
}

interface Scan extends Manner {
  line: number;
  /** The columns of the keys and dashes around the current place. */
  readonly columns: number[];
  /** The brackets that are open, and perhaps a quote after them. */
  readonly open: (Omit<Flaw, 'cause'> & { readonly sign: string })[];
  wants: 'key' | 'item' | 'value' | 'end';
  /** In a title, a summary or a question, most signs are part of the text. */
  isProse: boolean;
  /** A text without quotes can continue on the next lines. */
  isInText: boolean;
  /** The text after `|` or `>`. */
  block: { indent: number | null; readonly skipsComments: boolean } | null;
}

/**
 * Turns front matter as people type it into YAML, line for line. Any space can indent or separate, and a key can have a full-width
 * colon. It reads no values: texts in proper quotes and after `|` stay as they are.
 */
export function properYaml(lines: readonly string[], manner: Manner): string | Flaw {
  const scan: Scan = {
    ...manner,
    line: 0,
    columns: [],
    open: [],
    wants: 'key',
    isProse: false,
    isInText: false,
    block: null,
  };
  const proper: string[] = [];
  // The place of the next line with content. A comment ends a block only if that line does.
  let next = 0;
  for (const [i, line] of lines.entries()) {
    while (next < lines.length && (next < i || isBlank(lines[next] ?? ''))) next++;
    scan.line = i;
    const inBlock = blockLine(line, indentOf(lines[next] ?? ''), scan);
    if (inBlock !== null) {
      proper.push(...inBlock);
      continue;
    }
    const isCutOff = !isBlank(line) && indentOf(line) <= parentOf(scan) && !/^\s*[\]}]/.test(line);
    if (isCutOff && scan.open.length > 0) break;
    const mended = properLine(line, scan);
    if (typeof mended !== 'string') return mended;
    // Skipped lines come back after their block, so that later lines keep their numbers.
    while (proper.length < i) proper.push('');
    proper.push(mended);
  }
  const unclosed = scan.open.at(-1);
  if (unclosed === undefined) return proper.join('\n');
  return { line: unclosed.line, column: unclosed.column, cause: /["']/.test(unclosed.sign) ? 'quote' : 'bracket' };
}

export const indentOf = (line: string): number => line.search(/\S|$/);
export const isBlank = (line: string): boolean => /^(?:#|$)/.test(line.trimStart());
const parentOf = ({ columns }: Scan): number => columns.at(-1) ?? -1;
const canBeKey = ({ wants }: Scan): boolean => wants === 'key' || wants === 'item';
const spaces = (count: number): string => ' '.repeat(count);

/** A line of the text after `|` or `>`, or no line if it is skipped. Null if that text has ended. */
function blockLine(line: string, nextIndent: number, scan: Scan): readonly string[] | null {
  const { block } = scan;
  if (block === null) return null;
  const [indent, parent] = [indentOf(line), parentOf(scan)];
  const isOutside = indent <= parent || (isBlank(line) && indent < (block.indent ?? 0));
  if (isBlank(line) && block.skipsComments) return [];
  if (line.trim() === '') {
    const isContent =
      block.indent === null
        ? nextIndent <= parent && (/^ *$/.test(line) || line.startsWith(spaces(parent + 1)))
        : line.startsWith(spaces(block.indent));
    return [isContent ? line : ''];
  }
  if (isOutside && isBlank(line) && nextIndent > parent) return block.indent === null ? [] : [''];
  if (isOutside) {
    scan.block = null;
    return null;
  }
  const properIndent = line.search(/[^ ]/);
  block.indent ??= properIndent > parent && !block.skipsComments ? properIndent : indent;
  return [spaces(block.indent) + line.slice(Math.min(indent, block.indent))];
}

function properLine(line: string, scan: Scan): string | Flaw {
  const indent = indentOf(line);
  const isNested = scan.open.length > 0;
  if (line.trim() === '') return '';
  if (!isNested && scan.isInText && indent > parentOf(scan) && !isBlank(line))
    return spaces(indent) + line.slice(indent);
  scan.isInText = false;
  if (!isNested) scan.wants = 'key';
  let [proper, rest] = ['', line];
  while (rest !== '') {
    const column = line.length - rest.length;
    if (scan.isTyped && scan.wants === 'value' && scan.open.length === 0) rest = withProperBrackets(rest, scan);
    const [length, piece] = nextPiece(rest, column, scan);
    if (scan.columns.length + scan.open.length > scenarioLimits.nesting)
      return { line: scan.line, column, cause: 'nesting' };
    proper += piece;
    rest = rest.slice(length);
  }
  return proper;
}

/** `【重要】` is a text. `【1，2】` is a list. */
function withProperBrackets(rest: string, { isProse }: Scan): string {
  const isList = !isProse && /^[［【].*[］】]\s*$/.test(rest) && isAscii(halfWidth(rest));
  if (!isList && !/^｛\s*[\w/-]+\s*[:：].*｝\s*$/.test(rest)) return rest;
  return rest.replace(/"[^"]*"|“[^“”]*”|([［］【】｛｝])/g, (whole, sign?: string) => (sign ? halfWidth(sign) : whole));
}

/** How many characters it has read, and what stands for them. */
type Piece = readonly [length: number, proper: string];

function nextPiece(rest: string, column: number, scan: Scan): Piece {
  const { open, isTyped } = scan;
  const inside = open.at(-1)?.sign ?? '';
  const sign = rest.charAt(0);
  if (inside === '"' || inside === "'") return endOfQuote(rest, inside, scan);
  if (/\s/.test(sign)) return [indentOf(rest), spaces(indentOf(rest))];
  if (sign === '#' || (isTyped && sign === '＃' && column === 0)) return [rest.length, `#${rest.slice(1)}`];
  if (sign === '[' || sign === '{') {
    open.push({ line: scan.line, column, sign });
    scan.wants = sign === '{' ? 'key' : 'item';
    return [1, sign];
  }
  const [mark = ''] = /^[&!][^\s,[\]{}]*/.exec(rest) ?? [];
  if (mark !== '') return [mark.length, mark];
  return (inside === '' ? blockSign(rest, column, scan) : flowSign(sign, inside, scan)) ?? scalar(rest, column, scan);
}

function endOfQuote(rest: string, quote: string, scan: Scan): Piece {
  const [closed] = (quote === '"' ? /^[^"\\]*(?:\\.[^"\\]*)*"/s : /^[^']*(?:''[^']*)*'(?!')/).exec(rest) ?? [];
  if (closed !== undefined) scan.open.pop();
  scan.wants = 'end';
  return [(closed ?? rest).length, closed ?? rest];
}

function blockSign(rest: string, column: number, scan: Scan): Piece | null {
  const isDash = /^[-?](?:\s|$)/.test(rest) || (scan.isTyped && !scan.isProse && /^[–－•]\s/.test(rest));
  if (isDash && canBeKey(scan)) {
    enter(column, scan);
    scan.wants = 'item';
    return [1, rest.startsWith('?') ? '?' : '-'];
  }
  const [header, digit] = /^(?:[|>][+-]?(\d)?[+-]?|｜(?=\s*$))(?=\s|$)/.exec(rest) ?? [];
  if (header === undefined) return null;
  const indent = digit === undefined ? null : Math.max(0, parentOf(scan)) + Number(digit);
  scan.block = { indent, skipsComments: scan.skipsComments && header === '|' };
  return [header.length, halfWidth(header)];
}

function flowSign(sign: string, inside: string, scan: Scan): Piece | null {
  const isComma = sign === ',' || (scan.isTyped && scan.wants === 'end' && /[，、]/.test(sign));
  if (isComma) scan.wants = inside === '{' ? 'key' : 'item';
  else if (sign === ']' || sign === '}') {
    scan.open.pop();
    scan.wants = 'end';
  } else return null;
  return [1, isComma ? ',' : sign];
}

function enter(column: number, scan: Scan): void {
  while (parentOf(scan) >= column) scan.columns.pop();
  scan.columns.push(column);
}

/** A text, and its colon if it is a key. */
function scalar(rest: string, column: number, scan: Scan): Piece {
  const quoted = quotedText(rest, scan);
  if (quoted === null && /^["']/.test(rest)) {
    scan.open.push({ line: scan.line, column, sign: rest.charAt(0) });
    return [1, rest.charAt(0)];
  }
  const [length, text] = quoted ?? plainText(rest, column, scan);
  const [colon] = (canBeKey(scan) && /^\s*[:：]\s?/.exec(rest.slice(length))) || [];
  scan.wants = colon === undefined ? 'end' : 'value';
  if (colon === undefined) {
    scan.isInText = quoted === null && scan.open.length === 0;
    return [length, text];
  }
  if (scan.open.length === 0) enter(column, scan);
  const isRoot = scan.columns.length + scan.open.length === 1;
  const key = isRoot && quoted === null ? text.toLowerCase() : text;
  if (isRoot) scan.isProse = /^["']?(?:title|summary|question)["']?$/.test(key);
  return [length + colon.length, `${key}${spaces(indentOf(colon))}: `];
}

/** Null unless the whole value is in quotes that close on this line. */
function quotedText(rest: string, { isTyped, open }: Scan): Piece | null {
  const [proper] = /^(?:"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*(?:''[^']*)*'(?!'))/s.exec(rest) ?? [];
  if (proper !== undefined) return [proper.length, proper];
  const typed = isTyped ? typedQuoteAt(rest, 0) : null;
  const end = open.length === 0 ? /^(?:\s*$|\s+#|:(?:\s|$))/ : /^\s*(?:$|[,，、:：\]}])/;
  return typed !== null && end.test(rest.slice(typed.end)) ? [typed.end, JSON.stringify(typed.text)] : null;
}

function plainText(rest: string, column: number, scan: Scan): Piece {
  const whole = rest.slice(0, Math.max(1, plainLength(rest, scan))).trimEnd();
  const text = (scan.isTyped && scan.wants === 'key' && typedKeyIn(whole, rest, column, scan)) || whole;
  // A title such as `Exercise 1: the crash` cannot be a map.
  const needsQuotes =
    scan.isProse && scan.wants === 'value' && scan.open.length === 0 && /:(?:[ \t]|$)|^[@`%*]/.test(text);
  return [text.length, needsQuotes ? JSON.stringify(text) : text];
}

function plainLength(rest: string, scan: Scan): number {
  const { open, isTyped } = scan;
  const inside = open.at(-1)?.sign;
  if (inside === undefined) return rest.search(canBeKey(scan) ? /:(?:\s|$)|\s#|$/ : /\s#|$/);
  const typedEnd = inside === '{' ? mapItemEnd : listItemEnd;
  const length = rest.search(isTyped ? typedEnd : itemEnd);
  // In a list, a full-width comma separates only names and numbers.
  return inside === '{' || /^[!-~０-９]*$/.test(rest.slice(0, length).trimEnd()) ? length : rest.search(itemEnd);
}

const itemEnd = /[,[\]{}]|:(?:[\s,[\]{}]|$)|\s#|$/;
const listItemEnd = new RegExp(`[，、]|${itemEnd.source}`);
const mapItemEnd = new RegExp(`，\\s*[\\w./-]+\\s*[:：]|${itemEnd.source}`);

/** The key in `servers：3` or `servers:3`. Null where the same could be a text. */
function typedKeyIn(text: string, rest: string, column: number, { columns, open, isProse }: Scan): string | null {
  const [, key, colon] = /^([\w-][\w.-]*(?: [a-z]\w*)*|\/[^\s:：]*)\s*(：|:(?!\/\/))/.exec(text) ?? [];
  if (key === undefined) return null;
  const isSurelyKey = open.length > 0 || columns.includes(column);
  // A path can contain a colon.
  if (/^\/[^\s"“'‘]*$/.test(text) && rest.slice(text.length).trimStart().startsWith(':')) return null;
  if (isProse && !isSurelyKey) return /^[a-z]{2}(?:-[A-Z]{2})?$/.test(key) ? key : null;
  return isSurelyKey || colon === '：' || columns.filter((each) => each < column).length < 2 ? key : null;
}
