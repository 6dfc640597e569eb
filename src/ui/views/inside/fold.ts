export interface Folded<T> {
  readonly shown: readonly T[];
  readonly hidden: readonly T[];
}

/**
 * The items for a number of places, in their order. If they are too many, the last place stays free for "+3", and those with
 * the highest priority get the others.
 */
export function fold<T>(items: readonly T[], places: number, priority: (item: T) => number = () => 0): Folded<T> {
  if (items.length <= places) return { shown: items, hidden: [] };
  const ranked = items.map((item, i) => ({ i, rank: priority(item) })).sort((a, b) => b.rank - a.rank);
  const kept = new Set(ranked.slice(0, Math.max(0, places - 1)).map(({ i }) => i));
  return { shown: items.filter((_, i) => kept.has(i)), hidden: items.filter((_, i) => !kept.has(i)) };
}
