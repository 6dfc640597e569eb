import type { Facts } from './protocol';

/** A text of the catalogues and its values. */
export interface Sentence {
  readonly id: string;
  readonly values: Facts;
  /** Values that need a translation themselves, such as the label of a message. They replace `values` of the same name. */
  readonly parts?: Readonly<Record<string, Sentence>>;
}
