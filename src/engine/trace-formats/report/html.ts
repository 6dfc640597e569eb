import { escaped } from '../../text/markup';
import { type Block, type RichText, spansOf } from './blocks';
import { reportStyles } from './paper';

const policy = "default-src 'none'; style-src 'unsafe-inline'";

/** One file that loads nothing and runs no script. */
export function* htmlFile(blocks: Iterable<Block | undefined>, title: string, language: string): Generator<string> {
  yield `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}</title>
<style>${reportStyles}@media print { body { margin: 0; } }</style>
</head>
<body>
<article class="run-report">
`;
  yield* htmlOf(blocks);
  yield '</article>\n</body>\n</html>\n';
}

const tableEnd = '</tbody></table>\n';

/** A piece of markup for each block. All texts are escaped. */
export function* htmlOf(blocks: Iterable<Block | undefined>): Generator<string> {
  let isInTable = false;
  for (const block of blocks) {
    if (block !== undefined && block.type !== 'row') {
      if (isInTable) yield tableEnd;
      isInTable = block.type === 'tableHead';
    }
    yield block === undefined ? '' : markupOf(block);
  }
  if (isInTable) yield tableEnd;
}

function markupOf(block: Block): string {
  switch (block.type) {
    case 'title':
      return `<hgroup>${block.protocol && element('p', block.protocol)}${element('h1', block.text)}</hgroup>\n`;
    case 'heading':
      return `${element('h2', block.text)}\n`;
    case 'paragraph':
      return `${element('p', block.text)}\n`;
    case 'warning':
      return `<p role="note">${escaped(block.text)}</p>\n`;
    case 'code':
      return `${element('pre', block.text)}\n`;
    case 'list': {
      const lead = block.lead && `<p class="report-lead">${escaped(block.lead)}</p>`;
      return `${lead}${block.items.length > 0 ? `<ul>${elements('li', block.items)}</ul>` : ''}\n`;
    }
    case 'tableHead':
      return `<table data-numbers="${block.numberColumns}"><thead><tr>${elements('th', block.titles)}</tr></thead><tbody>\n`;
    case 'row':
      return `<tr>${elements('td', block.cells)}</tr>\n`;
    case 'figure':
      return `<figure>${block.svg}</figure>\n`;
  }
}

function element(name: string, content: RichText): string {
  const spans = spansOf(content).map(({ text, isBold }) => (isBold ? `<b>${escaped(text)}</b>` : escaped(text)));
  return `<${name}>${spans.join(' ')}</${name}>`;
}

const elements = (name: string, contents: readonly RichText[]): string =>
  contents.map((content) => element(name, content)).join('');
