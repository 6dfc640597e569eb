import type { Row } from './fold';

export interface TreeMove {
  readonly type: 'choose' | 'open' | 'close';
  readonly row: Row;
}

/** What a key does in an ARIA tree. Null if it does nothing. */
export function treeMove(rows: readonly Row[], row: Row, key: string): TreeMove | null {
  const index = rows.indexOf(row);
  const choose = (other: Row | null | undefined): TreeMove => ({ type: 'choose', row: other ?? row });
  const { isOpen } = row;
  switch (key) {
    case 'ArrowDown':
      return choose(rows[index + 1]);
    case 'ArrowUp':
      return choose(rows[index - 1]);
    case 'Home':
      return choose(rows[0]);
    case 'End':
      return choose(rows.at(-1));
    case 'ArrowRight':
      return isOpen ? choose(rows[index + 1]) : pressOn(row);
    case 'ArrowLeft':
      return isOpen ? { type: 'close', row } : choose(rows.find(({ id }) => id === row.parent));
    case 'Enter':
      return pressOn(row);
    default:
      return null;
  }
}

export const pressOn = (row: Row): TreeMove => ({
  type: row.hidden > 0 ? 'open' : 'choose',
  row,
});
