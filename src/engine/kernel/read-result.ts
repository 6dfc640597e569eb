export type Read<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problems: readonly Problem[] };
/** A mistake in the front matter: where it is, what is there, and what should be there. */
export interface Problem {
  readonly path: readonly (string | number)[];
  readonly found: string;
  /** See `expectedSentence`. */
  readonly expected: string;
}

export type ReadWords<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false;
      /** The position of the wrong word. If a word is missing, this is the number of words. */
      readonly word: number;
      readonly expected: string;
    };
