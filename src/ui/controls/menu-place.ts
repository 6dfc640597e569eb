/** In pixels of the window. */
export interface Edges {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface MenuRoom {
  readonly window: Size;
  readonly anchor: Edges;
  /** What the user must still see, besides the anchor. */
  readonly clear: readonly Edges[];
  readonly prefersAbove: boolean;
}

const gap = 8;

/** The place in the window that is nearest to the anchor, among those that cover the least. */
export function placeMenu({ width, height }: Size, { window, anchor, clear, prefersAbove }: MenuRoom): Edges {
  const kept = [anchor, ...clear];
  const middle = (anchor.left + anchor.right - width) / 2;
  const lefts = [middle, ...kept.flatMap(({ left, right }) => [right + gap, left - gap - width])];
  const [above, below] = [kept.map(({ top }) => top - gap - height), kept.map(({ bottom }) => bottom + gap)];
  const tops = prefersAbove ? [...above, ...below] : [...below, ...above];
  const places = within(tops, window.height - height).flatMap((top) =>
    within(lefts, window.width - width).map((left) => {
      const edges = { left, top, right: left + width, bottom: top + height };
      const covered = kept.reduce((sum, each) => sum + overlap(edges, each), 0);
      const apart = Math.max(0, top - anchor.bottom, anchor.top - edges.bottom);
      return { edges, covered: Math.round(covered), distance: Math.round(apart + Math.abs(left - middle) / 3) };
    }),
  );
  return places.reduce((best, next) =>
    (next.covered - best.covered || next.distance - best.distance) < 0 ? next : best,
  ).edges;
}

const within = (starts: readonly number[], room: number): readonly number[] => [
  ...new Set(starts.map((start) => Math.max(gap, Math.min(start, room - gap)))),
];

const overlap = (a: Edges, b: Edges): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top));
