import { type DeckLine, isItem } from './deck-lines';

/** Writes HTML tables in Markdown. One that holds lists or code is only layout, and stays as it is. */
export function convertTables(lines: readonly DeckLine[]): readonly DeckLine[] {
  const done: DeckLine[] = [];
  let start: number | null = null;
  for (const each of lines) {
    if (/^\s*<table[\s>]/.test(each.text)) start = done.length;
    if (each.isCode || isItem(each.text)) start = null;
    done.push(each);
    if (start === null || !each.text.trimEnd().endsWith('</table>')) continue;
    const table = done.splice(start);
    for (const text of rowsOf(table.map((row) => row.text.trim()).join(' ')))
      done.push({ text, line: (table[0] ?? each).line });
    start = null;
  }
  return done;
}

function rowsOf(html: string): readonly string[] {
  const [caption = '', ...sources] = html
    .replace(/<\/t[rdh]>|<\/?t(?:able|head|body|foot)\b[^<>]*>/g, '')
    .split(/<tr\b[^<>]*>/);
  const [head = [], ...body] = sources.map((row) =>
    row
      .replaceAll('|', '\\|')
      .split(/<t[dh]\b[^<>]*>/)
      .slice(1),
  );
  const length = body.reduce((most, row) => Math.max(most, row.length), head.length);
  const rows = [Array.from({ length }, (_, i) => head[i] ?? ''), Array.from({ length }, () => '---'), ...body];
  return [caption.trim(), '', ...(length === 0 ? [] : rows.map((cells) => `| ${cells.join(' | ')} |`)), ''];
}
