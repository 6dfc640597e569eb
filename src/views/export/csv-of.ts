import { csvRow } from '../../trace-formats/write-csv';

/** A spreadsheet would run a name that begins like a formula. */
export const csvOf = (table: readonly (readonly (string | number)[])[]): string =>
  table.map((cells) => csvRow(cells.map((cell) => String(cell).replace(/^\s*[=+@-]/, "'$&")))).join('');
