import type { Bounds } from '../../engine/contract/model';

/** One crash, in which a process of this kind can lose a value, and its restart. */
export const forgetting = (kind: string, what: string): Partial<Bounds> => ({
  crashes: 1,
  restarts: 1,
  forgets: { what, kind },
});
