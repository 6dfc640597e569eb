import type { Place } from './problem';

/** A scenario as plain data: the fields of its front matter, with every scalar as text, and its lines. */
export interface Parts {
  readonly fields: Readonly<Record<string, unknown>>;
  /** The line number of the first command, counted from 1. */
  readonly firstLine: number;
  readonly lines: readonly string[];
}

/** Finds a field in the file: its key if `found` is the key, or else its value. If the file spells that key differently, the result has its spelling. */
export type Locate = (path: readonly (string | number)[], found: string) => Place & { readonly found?: string };
