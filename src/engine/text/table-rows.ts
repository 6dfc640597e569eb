export interface TableRow {
  /** Its first line, counted from 1. A quoted cell can have several. */
  readonly line: number;
  readonly lastLine: number;
  readonly cells: readonly string[];
}

/** The rows that are not empty. Their cells, joined by `delimiter`, give the text without its quotes. */
export interface Table {
  readonly rows: readonly TableRow[];
  readonly delimiter: string;
}

const delimiters = ['\t', ';', ','];

/**
 * Reads CSV with commas, semicolons or tabs. Any text is a table, perhaps with one column: a quote that does not enclose a cell is only
 * a character. Spaces can surround the quotes. Empty rows take no memory.
 */
export function readTable(text: string): Table {
  const scores = delimiters.map((delimiter) => scoreOf(rowsWith(text, delimiter)));
  const delimiter = delimiters[scores.indexOf(Math.max(...scores))] ?? ',';
  return { rows: [...rowsWith(text, delimiter)], delimiter };
}

const isFilled = (cell: string): boolean => /\S/.test(cell);

/** The most rows of one width. A wrong delimiter leaves quotes in the cells, or the right delimiter at their ends. */
function scoreOf(rows: Iterable<TableRow>): number {
  const counts = new Map<number, number>();
  for (const { cells } of rows) {
    const isOdd =
      cells.some((cell) => /(?:^|[,;\t]) ?"/.test(cell)) || cells.slice(0, -1).every((cell) => /[,;]$/.test(cell));
    const weight = isOdd ? 0.9 : 1;
    if (cells.length > 1) counts.set(cells.length, (counts.get(cells.length) ?? 0) + weight);
  }
  return Math.max(0, ...counts.values());
}

function* rowsWith(text: string, delimiter: string): Generator<TableRow> {
  // Without a bound, the stack of the pattern would overflow.
  const emptyRows = /(?:[\s,;]|""(?!")){0,20000}(?:\n|\r(?!\n))/y;
  const cellEnd = new RegExp(`[${delimiter}\\r\\n]|$`, 'g');
  const spaces = new RegExp(`[^\\S${delimiter}\\r\\n]*`, 'y');
  const afterSpaces = (from: number): number => {
    spaces.lastIndex = from;
    return from + (spaces.exec(text)?.[0].length ?? 0);
  };
  const endFrom = (from: number): number => {
    cellEnd.lastIndex = from;
    return cellEnd.exec(text)?.index ?? text.length;
  };
  for (let at = 0, line = 1; at < text.length;) {
    emptyRows.lastIndex = at;
    const skipped = emptyRows.exec(text)?.[0] ?? '';
    line += breaksIn(skipped);
    at += skipped.length;
    if (skipped !== '') continue;
    const first = line;
    const cells: string[] = [];
    do {
      const start = afterSpaces(at);
      const closed = text[start] === '"' ? afterClosingQuote(text, start) : null;
      const isQuoted = closed !== null && endFrom(closed) === afterSpaces(closed);
      const end = endFrom(isQuoted ? closed : at);
      const cell = isQuoted ? unquoted(text.slice(start, closed)) : text.slice(at, end);
      if (isQuoted) line += breaksIn(cell);
      cells.push(cell);
      at = end + (text.startsWith('\r\n', end) ? 2 : 1);
    } while (text[at - 1] === delimiter);
    if (cells.some(isFilled)) yield { line: first, lastLine: line, cells };
    line++;
  }
}

const unquoted = (cell: string): string => cell.slice(1, -1).replaceAll('""', '"').replace(/\r\n?/g, '\n');

function afterClosingQuote(text: string, opening: number): number | null {
  let at = text.indexOf('"', opening + 1);
  while (at !== -1 && text[at + 1] === '"') at = text.indexOf('"', at + 2);
  return at === -1 ? null : at + 1;
}

/** The number of line ends, of any system. */
export function breaksIn(text: string): number {
  let count = 0;
  for (let at = 0; at < text.length; at++)
    if (text[at] === '\n' || (text[at] === '\r' && text[at + 1] !== '\n')) count++;
  return count;
}
