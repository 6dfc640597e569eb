/** Lines with aligned cells. The first `textColumns` columns are flush left, and the others flush right. */
export function textTable(rows: readonly (readonly string[])[], textColumns: number): string {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((cells) => widthOf(cells[column] ?? ''))));
  const padded = (cell: string, column: number): string => {
    const gap = ' '.repeat((widths[column] ?? 0) - widthOf(cell));
    return column < textColumns ? cell + gap : gap + cell;
  };
  return rows.map((cells) => cells.map(padded).join('  ').trimEnd()).join('\n');
}

/** A terminal gives a Chinese character two columns. */
const widthOf = (text: string): number => text.replace(/[\u2e80-\uffef]/g, '  ').length;
