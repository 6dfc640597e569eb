import type { Sentence } from '../kernel/sentence';

export interface VerbForm {
  readonly fields: readonly VerbField[];
  /** One answer for each field. That of a number can be empty. */
  commands(answers: readonly string[]): readonly string[];
}

export type VerbField = { readonly label: Sentence } & (
  | { readonly type: 'text'; readonly initial: string; readonly isFixed: boolean }
  | { readonly type: 'number'; readonly least: number; readonly most: number; readonly step: number }
);
