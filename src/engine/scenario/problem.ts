import type { Sentence } from '../kernel/sentence';

/** A place in a scenario. Lines and columns count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A mistake in a scenario. If `found` is empty, something is missing there. */
export interface Diagnostic extends Place {
  readonly found: string;
  readonly expected: Sentence;
  /** The line has no mistake, and `expected` says everything. */
  readonly isWhole?: true;
}

/** A line can have a megabyte. */
const longestFound = 120;

export const shortFound = (found: string): string =>
  found.length > longestFound ? `${found.slice(0, longestFound)}…` : found;
