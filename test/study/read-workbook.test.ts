import fc from 'fast-check';
import { strToU8, zipSync } from 'fflate';
import readXlsxFile from 'read-excel-file/universal';
import { expect, it } from 'vitest';
import { readWorkbook } from '../../src/features/practice/model/read-workbook';

const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const formats = [
  'yyyy\\-mm\\-dd hh:mm',
  '[Red][>5]0.0&quot; days&quot;',
  'General',
  'yyyy&quot;年&quot;m&quot;月&quot;',
  'mm:ss.00',
];
const styles = [0, 14, 31, 49, ...formats.map((_, i) => 164 + i)];

function workbookOf(rows: string, { prefix = '', date1904 = 0 } = {}): Uint8Array {
  const parts = {
    'workbook.xml': `<workbook><workbookPr date1904="${date1904}"/><sheets><sheet name="a &amp; 班" sheetId="1" r:id="b"/></sheets></workbook>`,
    '_rels/workbook.xml.rels': `<Relationships><Relationship Target="/xl/s.xml" Id="b" Type="${type}/worksheet"/><Relationship Id="c" Type="${type}/styles" Target="styles.xml"/></Relationships>`,
    'sharedStrings.xml':
      '<sst><si><t/></si><si><r><t>山</t></r> <r><rPr/><t xml:space="preserve"> 田 </t></r><rPh><t>ヤマ</t></rPh></si></sst>',
    'styles.xml': `<styleSheet><numFmts>${formats.map((code, i) => `<numFmt formatCode="${code}" numFmtId="${164 + i}"/>`).join('')}</numFmts>
      <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs>${styles.map((id) => `<xf numFmtId="${id}"/>`).join('')}</cellXfs></styleSheet>`,
    's.xml': `<worksheet><!-- <c> --><sheetData>${rows}</sheetData></worksheet>`.replace(/<\/?(?=\w)/g, `$&${prefix}`),
  };
  const files = Object.entries(parts).map(([name, xml]) => [`xl/${name}`, strToU8(`<?xml version="1.0"?>\n${xml}`)]);
  return zipSync(Object.fromEntries(files), { level: 0, mtime: '2026-01-01' });
}

const cell = fc.constantFrom(
  ...styles.map((_, style) => `s="${style}"><v>46023.51</v>`),
  '><v>20260001000000000001</v>',
  't="n"><f>A1</f>\n<v>2.5E3</v>',
  't="s"><v>0</v>',
  "t='s'><v>1</v>",
  't="inlineStr"><is><t> &lt;a&amp;lt;&#x674E;&#38647;_x000A_b</t></is>',
  't="str"><f>"a"</f><v>a</v>',
  't="b"><v>0</v>',
  't="e"><v>#N/A</v>',
  't="d"><v>2026-01-02T03:04:05Z</v>',
  's="1">',
  '><v/>',
);

it('reads the same cells as the library read-excel-file', async () => {
  const options = fc.record({ prefix: fc.constantFrom('', 'x:'), date1904: fc.constantFrom(0, 1) });
  const property = fc.asyncProperty(fc.array(fc.array(cell)), options, async (rows, chosen) => {
    const rowOf = (cells: readonly string[], line: number): string =>
      `<row r="${line}">${cells.map((rest, i) => `<c r="${i > 7 ? 'A' : ''}${'ACDEFGHKAB'[i]}${line}" ${rest}</c>`).join('\n')}</row>`;
    const bytes = workbookOf(rows.map((cells, i) => rowOf(cells, 2 * i + 1)).join(''), chosen);
    const parseNumber = (text: string): string => (/^\d+$/.test(text) ? text : String(Number(text)));
    const [{ sheet, data }] = await readXlsxFile(bytes.slice().buffer, { parseNumber });
    const textOf = (value: unknown): string =>
      value instanceof Date ? value.toISOString().slice(0, 19).replace('T', ' ') : String(value ?? '');
    const filled = data
      .map((row, i) => ({ line: i + 1, cells: row.map(textOf) }))
      .filter(({ cells }) => cells.join(''));
    expect(readWorkbook(bytes)).toMatchObject({ value: [{ name: sheet, rows: filled }] });
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

it('writes each date as the calendar has it', () => {
  const days = [61, 36_585, 36_586, 73_109, 73_110, 2_958_465, ...Array.from({ length: 800 }, (_, i) => 45_250.75 + i)];
  const cells = days.map((day) => new Date((day - 25_569) * 864e5).toISOString().slice(0, 19).replace('T', ' '));
  const row = `<row>${days.map((day) => `<c s="1"><v>${day}</v></c>`).join('')}</row>`;
  expect(readWorkbook(workbookOf(row))).toMatchObject({ value: [{ rows: [{ cells }] }] });
});

it('reads CDATA as text', () =>
  expect(readWorkbook(workbookOf('<row><c/><c t="str"><v>a<![CDATA[<&amp;]]></v></c></row>'))).toMatchObject({
    value: [{ rows: [{ line: 1, cells: ['', 'a<&amp;'] }] }],
  }));

it.each([
  '<row><c><v>1</c></row>',
  '<row r="1>',
  '<!--',
  '<row><c t="s"><v>9</v></c></row>',
  '<row r="2"><c><v>1</v></c></row><row r="1"><c><v>1</v></c></row>',
])('refuses the damaged sheet %s', (rows) =>
  expect(readWorkbook(workbookOf(rows))).toMatchObject({ problem: { id: 'study.code.badWorkbook' } }),
);
