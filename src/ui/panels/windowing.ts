/** The visible part of a list whose rows all have the same height. All lengths are CSS pixels. */
export interface Viewport {
  readonly scrollTop: number;
  readonly height: number;
  readonly rowHeight: number;
  readonly count: number;
}

/** The rows to render, from `first` to `end` (exclusive). `offset` is their distance from the top of the list, in pixels. */
export interface RowWindow {
  readonly first: number;
  readonly end: number;
  readonly offset: number;
}

/** Extra rows above and below the visible ones, so that fast scrolling shows no gap. */
export const overscan = 8;

/** If the scroll position is beyond the end, for example after a filter, this returns the last rows. */
export function rowWindow({ scrollTop, height, rowHeight, count }: Viewport): RowWindow {
  const furthest = Math.max(0, count * rowHeight - height);
  const top = Math.min(Math.max(0, scrollTop), furthest);
  const first = Math.max(0, Math.floor(top / rowHeight) - overscan);
  const end = Math.min(count, Math.ceil((top + height) / rowHeight) + overscan);
  return { first, end, offset: first * rowHeight };
}

/** The largest number of rows that are ever rendered at once. */
export const mostRows = ({ height, rowHeight }: Viewport): number => Math.ceil(height / rowHeight) + 1 + 2 * overscan;

/** The nearest scroll position that shows the whole row, with `margin` rows above and below it if there is room. */
export function scrollToRow({ scrollTop, height, rowHeight }: Viewport, row: number, margin = 0): number {
  const room = Math.max(0, Math.floor((height / rowHeight - 1) / 2));
  const around = Math.min(margin, room) * rowHeight;
  const top = row * rowHeight - around;
  const bottom = (row + 1) * rowHeight + around;
  if (top < scrollTop) return Math.max(0, top);
  return bottom > scrollTop + height ? bottom - height : scrollTop;
}
