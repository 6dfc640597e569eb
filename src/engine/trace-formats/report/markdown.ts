import { type Block, type RichText, spansOf } from './blocks';

/** A piece of text for each block. */
export function* markdownOf(blocks: Iterable<Block | undefined>): Generator<string> {
  for (const block of blocks) yield block === undefined ? '' : textOf(block);
}

function textOf(block: Block): string {
  switch (block.type) {
    case 'title':
      return `# ${escaped(block.inOneLine)}\n`;
    case 'heading':
      return `\n## ${escaped(block.text)}\n`;
    case 'paragraph':
    case 'warning':
      return `\n${line(block.text)}\n`;
    case 'code':
      // Every line of a scenario begins with a key or a command. So text from the user cannot close the fence.
      return `\n\`\`\`text\n${block.text}\`\`\`\n`;
    case 'list': {
      const items = block.items.map((item) => `- ${line(item)}\n`).join('');
      return `${block.lead && `\n**${escaped(block.lead)}**\n`}${items && `\n${items}`}`;
    }
    case 'tableHead':
      return `\n${row(block.titles.map(escaped))}${row(block.titles.map((_, i) => (i < block.numberColumns ? '---:' : '---')))}`;
    case 'row':
      return row(block.cells.map(inline));
    case 'figure':
      return '';
  }
}

/** Escapes text from the user, so that it cannot become a heading, a link, a formula, a table cell or a tag. */
export const escaped = (text: string): string =>
  text
    .replace(/[\t-\r\u2028\u2029]+/g, ' ')
    .trim()
    .replace(/[\\`*[\]|&~$]|#(?!\d)|<(?! )|^>/g, '\\$&')
    .replace(/[\w.+@:/-]+/g, (word) => (address.test(word) ? `\`${word}\`` : word.replaceAll('_', '\\_')))
    .replace(/ {2,}/g, (run) => ` ${'&nbsp;'.repeat(run.length - 1)}`);

/** Some renderers look for addresses after they have removed the backslashes. Only code is safe from that. */
const address = /www\.|:\/\/|@[\w-]+\.\w|\w\.[a-z]{2}/i;

function inline(content: RichText): string {
  const spans = spansOf(content);
  const edge = (i: number, neighbour: number): string => (spans[i]?.isBold && !spans[neighbour]?.isBold ? '**' : '');
  return spans.map(({ text }, i) => `${edge(i, i - 1)}${escaped(text)}${edge(i, i + 1)}`).join(' ');
}

/** A note can begin like a list. */
const line = (content: RichText): string => inline(content).replace(/^(\d+(?=[.)] )|(?=[-+]))/, '$1\\');

const row = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;
