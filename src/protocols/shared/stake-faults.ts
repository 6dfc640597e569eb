import type { Bounds } from '../../engine/contract/model';

/** The faults that can undo a vote of three voters until two have it on disk. With so many, a search is fast only in one order of messages. */
export const stakeFaults = (growth: Bounds['growth']): readonly Partial<Bounds>[] => [
  // The one that has it is cut off. The others crash while they write, and return without it.
  { cuts: 1, crashes: 2, restarts: 2, detours: 0, growth },
  // The proposals are lost, and their sender forgets them.
  { losses: 2, crashes: 1, restarts: 1, detours: 0, growth },
];
