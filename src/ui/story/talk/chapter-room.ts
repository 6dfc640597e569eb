/** The chapters that fit into one line: those from `from` to `to`, without `to`. */
export interface Shown {
  readonly from: number;
  readonly to: number;
}

/** Keeps the present chapter and as many as fit around it. The later neighbour comes first. */
export function chaptersThatFit(widths: readonly number[], present: number, room: number, dots: number): Shown {
  const widthOf = (from: number, to: number): number =>
    widths.slice(from, to).reduce((sum, width) => sum + width, 0) +
    (from > 0 ? dots : 0) +
    (to < widths.length ? dots : 0);
  let [from, to] = [Math.max(0, present), Math.max(0, present) + 1];
  for (;;) {
    if (to < widths.length && widthOf(from, to + 1) <= room) to++;
    else if (from > 0 && widthOf(from - 1, to) <= room) from--;
    else return { from, to: Math.min(to, widths.length) };
  }
}
