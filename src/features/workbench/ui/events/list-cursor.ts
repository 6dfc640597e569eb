import type { KeyPress } from '../../../../ui/keys/key-press';

/** The row that the user has moved to, and the row of the playhead at that time. */
export interface Cursor {
  readonly row: number;
  readonly leftAt: number;
}

/** Returns null for keys that do not move the cursor. */
export function cursorAfterKey(
  { key, altKey, ctrlKey, metaKey, shiftKey }: KeyPress,
  { row, count, page }: { readonly row: number; readonly count: number; readonly page: number },
): number | null {
  if (altKey || ctrlKey || metaKey || shiftKey || count === 0) return null;
  const goals: Readonly<Record<string, number>> = {
    ...{ ArrowDown: row + 1, ArrowUp: row - 1, PageDown: row + page, PageUp: row - page },
    ...{ Home: 0, End: count - 1 },
  };
  const goal = goals[key];
  return goal === undefined ? null : Math.min(count - 1, Math.max(0, goal));
}
