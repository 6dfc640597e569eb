import { narrowSans } from '../../text/fonts';
import { textWidth } from '../../text/text-width';
import { type Block, type RichText, spansOf } from './blocks';

/** Within the margins, in pixels: the width of A4, and the height of Letter. */
export const paper = { width: 680, height: 964 };

/**
 * For the file, the preview and the print. They outweigh the styles of the page, and use no colour.
 * Firefox ignores `break-after: avoid`. So a printed heading has an unbreakable padding, which its first row overlaps.
 */
export const reportStyles = `
@page { margin: 11mm 15mm; }
& { max-width: ${paper.width}px; margin: 0 auto; background: #fff; color: #111; font: 14px/19px ${narrowSans}; overflow-wrap: anywhere; text-rendering: geometricPrecision; }
& :is(h1, p, li, td, pre) { white-space: pre-wrap; }
& :is(p, ul, pre) { margin: 0 0 4px; }
& h1 { margin: 0 0 4px; font-size: 24px; line-height: 29px; }
& h2 { margin: 16px 0 4px; font-size: 17px; break-after: avoid; }
& :is(h1, h2, th, b, hgroup, .report-lead, [role="note"]) { font-weight: 700; }
& .report-lead { margin: 0; font-size: 15px; }
& .report-lead + ul { break-before: avoid; }
& [role="note"] { padding-left: 8px; border-left: 4px solid; break-after: avoid; }
& ul { padding-left: 22px; list-style: disc; }
& table { width: 100%; margin: 0 0 12px; border-collapse: collapse; font-size: 12px; line-height: 15px; }
& :is(th, td) { min-width: 3.5em; padding: 2px 8px 2px 0; border-bottom: 1px solid #bbb; text-align: left; vertical-align: top; }
& th { border-color: #111; }
& [data-numbers="2"] tr > :nth-child(-n + 3) { width: 0; min-width: 0; white-space: nowrap; }
& [data-numbers="2"] tr > :nth-child(-n + 2) { text-align: right; }
& [data-numbers="2"] th:nth-child(n + 5) { width: 25%; }
& :is(tr, figure, pre, [data-numbers="0"]) { break-inside: avoid; }
& figure { margin: 8px 0 16px; }
& figure > svg { display: block; max-width: 100%; height: auto; margin: 0 auto; }
& pre { font: 11px/14px monospace; break-before: avoid; }
@media print { @supports (-moz-appearance: none) {
  & h2 { margin-bottom: -136px; padding-bottom: 140px; break-inside: avoid; }
  & .report-lead:has(+ ul) { margin-bottom: -24px; padding-bottom: 24px; break-inside: avoid; }
} }
`.replaceAll('&', 'article.run-report');

/** The height that these blocks leave on their last page. It errs low, or a diagram would move to the next page. */
export const roomAfter = (blocks: readonly Block[]): number =>
  paper.height - ((4 + sum([...heightsOf(blocks)])) % paper.height);

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** What each block adds to the height. A pause adds nothing. */
export function* heightsOf(blocks: Iterable<Block | undefined>): Generator<number> {
  let table: readonly Cells[] = [];
  let hasSteps = false;
  for (const block of blocks) {
    if (block?.type === 'tableHead') [table, hasSteps] = [[], block.numberColumns > 0];
    if (block?.type !== 'tableHead' && block?.type !== 'row') {
      yield block === undefined ? 0 : heightOf(block);
      continue;
    }
    const [margin, cells] = block.type === 'row' ? [0, block.cells] : [12, block.titles];
    const before = table;
    if (!hasSteps) table = [...table, cells];
    // Numbers and names are narrow, and leave the steps' three columns of text more room.
    yield margin + (hasSteps ? rowHeight(cells, () => 0.3 * paper.width) : tableHeight(table) - tableHeight(before));
  }
}

type Cells = readonly RichText[];

/** Padding and bold type take the rest. */
const tableRoom = 0.88 * paper.width;

/** A browser shares the width among the columns by their widest cells. */
function tableHeight(rows: readonly Cells[]): number {
  const widest = (rows[0] ?? []).map((_, i) => Math.max(...rows.map((cells) => widthOf(cells[i] ?? '', 12))));
  const share = tableRoom / sum(widest);
  return sum(rows.map((cells) => rowHeight(cells, (i) => share * (widest[i] || 1))));
}

const rowHeight = (cells: Cells, widthAt: (column: number) => number): number =>
  5 + 15 * Math.max(...cells.map((cell, i) => linesOf(cell, 12, widthAt(i))));

function heightOf(block: Exclude<Block, { readonly type: 'tableHead' | 'row' }>): number {
  switch (block.type) {
    case 'title':
      return 27 + 29 * linesOf(block.text, 25);
    case 'list':
      return 4 + 19 * (linesOf(block.lead, 16) + sum(block.items.map((item) => linesOf(item, 14))));
    case 'heading':
      return 16 + 19 * linesOf(block.text, 17);
    case 'code':
      return 4 + 14 * block.text.split('\n').length;
    case 'figure':
      return paper.height;
    default:
      return 4 + 19 * linesOf(block.text, 14);
  }
}

/** The reader's font can be wider than ours, and a line ends between words. */
const slack = 1.18;

const widthOf = (content: RichText, font: number): number =>
  slack * sum(spansOf(content).map(({ text }) => textWidth(`${text} `, font)));

const linesOf = (content: RichText, font: number, width = paper.width): number =>
  content.length === 0 ? 0 : Math.ceil(widthOf(content, font) / width);
