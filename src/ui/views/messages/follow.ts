import type { Span } from '../../../engine/messages/diagram/diagram';
import { sizes } from '../../../engine/messages/diagram/shapes';

export interface Sight {
  /** The rows that the window can show. */
  readonly rows: Span;
  /** Those of the current step. */
  readonly current: Span | null;
  readonly height: number;
}

/** Floating rows come and go. The window leaves this much empty at its foot before it moves back. */
const slack = 2 * sizes.rowHeight;

export const lowestTop = ({ rows, height }: Sight): number => Math.max(rows.top, Math.ceil(rows.bottom - height));

/** The top of a window that shows the current step, and as much as it can of the newest rows. */
export function followingTop(sight: Sight): number {
  const { rows, current, height } = sight;
  if (current === null) return lowestTop(sight);
  return Math.max(rows.top, Math.min(lowestTop(sight), Math.max(current.top, Math.ceil(current.bottom - height))));
}

/** The same while the run plays. Going back for a late head in an old row would shake the picture. */
export const playingTop = (sight: Sight, before: number): number =>
  Math.max(followingTop(sight), Math.min(before, lowestTop(sight) + slack));
