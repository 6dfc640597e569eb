import type { Locate, Parts } from './parts';
import type { Diagnostic } from './problem';

/** The text of a scenario, and its name in error messages. */
export interface Source {
  readonly file: string;
  readonly text: string;
}

export type Cut =
  | { readonly ok: true; readonly parts: Parts; readonly locate: Locate }
  | { readonly ok: false; readonly problems: readonly Diagnostic[] };

/** Splits a scenario into front matter and commands. A task of an assignment passes its revision, or null if it names none. */
export type CutScenario = (source: Source, task?: { readonly revision: number | null }) => Cut;
