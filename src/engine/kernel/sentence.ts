import type { Facts } from './protocol';

/** A text of the catalogues and its values. */
export interface Sentence {
  readonly id: string;
  readonly values: Facts;
  /** Values that need a translation themselves, such as the label of a message. They replace `values` of the same name. */
  readonly parts?: Readonly<Record<string, Sentence>>;
}

/** Whether two sentences have the same text and the same values. */
export const isSameSentence = (a: Sentence | null | undefined, b: Sentence | null | undefined): boolean =>
  a?.id === b?.id && JSON.stringify(a) === JSON.stringify(b);
