import { strFromU8, unzipSync } from 'fflate';
import type { Sentence } from '../../../engine/kernel/describe';
import type { Table } from '../../../engine/text/table-rows';
import { attributeIn, walkXml } from '../../../engine/text/walk-xml';
import type { ReadData } from './read-json';
import { dateStylesIn, sharedTextsIn, unescaped, type Workbook, walkCells } from './workbook-cells';

export interface Sheet extends Table {
  readonly name: string;
}

/** A small file can unpack to gigabytes, have a value in its billionth cell, or show one long text in every cell. */
const limits = { bytes: 50_000_000, cells: 5_000_000, characters: 10_000_000 };
/** A row takes at least as much memory as this many cells. */
const leastWidth = 10;

const refuse = (id: string, values: Sentence['values'] = {}): ReadData<never> => ({
  ok: false,
  problem: { id: `study.code.${id}`, values },
});
const tooLarge = (what: keyof typeof limits): ReadData<never> => refuse('largeWorkbook', { what, limit: limits[what] });

/** The sheets of an .xlsx file. A line is the number of a row, and a formula has its saved value. */
export function readWorkbook(bytes: Uint8Array): ReadData<readonly Sheet[]> {
  try {
    let total = 0;
    const parts = unzipSync(bytes, {
      filter({ name, size, originalSize }) {
        if (!/^xl\/.*\.xml(?:\.rels)?$/.test(name)) return false;
        total += Math.max(size, originalSize);
        return total <= limits.bytes;
      },
    });
    return total > limits.bytes ? tooLarge('bytes') : sheetsIn(new Map(Object.entries(parts)));
  } catch {
    return refuse('badWorkbook');
  }
}

function sheetsIn(parts: Map<string, Uint8Array>): ReadData<readonly Sheet[]> {
  /** Each part is read once, so that a thousand sheets cannot name the same large one. */
  const take = (path: string): string => {
    const part = parts.get(path);
    if (part === undefined) throw new SyntaxError(`${path} is missing`);
    parts.delete(path);
    return strFromU8(part);
  };
  const paths = pathsIn(take('xl/_rels/workbook.xml.rels'));
  const optional = (type: string): string => {
    const path = paths.get(type) ?? `xl/${type}.xml`;
    return parts.has(path) ? take(path) : '';
  };
  const contents = take('xl/workbook.xml');
  const book: Workbook = {
    sharedTexts: sharedTextsIn(optional('sharedStrings')),
    dateStyles: dateStylesIn(optional('styles')),
    countsFrom1904: /^(?:1|true)$/.test(attributeIn(tagsIn(contents, 'workbookPr')[0] ?? '', 'date1904') ?? ''),
  };
  const room = { cells: limits.cells, characters: limits.characters };
  const sheets = tagsIn(contents, 'sheet').map((tag): Sheet => {
    // A sheet with only a chart is no worksheet.
    const path = paths.get(`worksheet ${attributeIn(tag, 'id')}`);
    const rows = path === undefined ? [] : rowsIn(take(path), book, room);
    return { name: unescaped(attributeIn(tag, 'name') ?? ''), delimiter: '\t', rows };
  });
  if (room.cells < 0) return tooLarge('cells');
  return room.characters < 0 ? tooLarge('characters') : { ok: true, value: sheets };
}

/** The path of each part by its type, and that of a worksheet by its type and its id. */
const pathsIn = (relationships: string): ReadonlyMap<string, string> =>
  new Map(
    tagsIn(relationships, 'Relationship').map((tag) => {
      const type = attributeIn(tag, 'Type')?.split('/').at(-1) ?? '';
      const target = attributeIn(tag, 'Target') ?? '';
      const key = type === 'worksheet' ? `${type} ${attributeIn(tag, 'Id')}` : type;
      return [key, target.startsWith('/') ? target.slice(1) : `xl/${target}`];
    }),
  );

function tagsIn(xml: string, wanted: string): readonly string[] {
  const tags: string[] = [];
  walkXml(xml, { open: (name, attributes) => name === wanted && tags.push(attributes) });
  return tags;
}

/** The rows that are not empty, all of one width. It takes their size from `room`, and stores nothing beyond that. */
function rowsIn(xml: string, book: Workbook, room: { cells: number; characters: number }): Table['rows'] {
  const rows: { readonly line: number; readonly lastLine: number; readonly cells: string[] }[] = [];
  let [height, width] = [0, 0];
  let cells: string[] = [];
  const area = (): number => height * Math.max(width, leastWidth);
  walkCells(xml, book, (line, column, text) => {
    if (!Number.isInteger(line) || line < Math.max(height, 1)) throw new SyntaxError(`row ${line} is out of order`);
    const isNewRow = line > height;
    height = line;
    width = Math.max(width, column);
    room.characters -= text.length;
    if (area() > room.cells) return;
    if (isNewRow) {
      cells = Array<string>(width).fill('');
      rows.push({ line, lastLine: line, cells });
    }
    while (cells.length < column) cells.push('');
    cells[column - 1] = text;
  });
  room.cells -= area();
  if (room.cells < 0) return [];
  for (const row of rows) while (row.cells.length < width) row.cells.push('');
  return rows;
}
