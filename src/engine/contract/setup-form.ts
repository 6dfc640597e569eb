import type { Sentence } from '../kernel/sentence';
import type { Tool } from './search-hints';
import type { StartBoard } from './start-board';

/**
 * The form for a setup, as plain data that views draw. Only `Dialect.readSetup` decides whether the answers are valid.
 * The form is not part of the dialect, so that the page can load it on demand.
 */
export interface SetupForm {
  readonly groups: readonly FieldGroup[];
  /** Without a board, the user can only stop a process on its card. */
  readonly board?: StartBoard;
  /** A dialog that makes a setup in another way. */
  readonly tool?: Tool;
  /** The title of a run with this setup. */
  title(answers: Answers): Sentence;
}

/** The texts in the form, by `fieldKey`. They can be wrong. */
export type Answers = Readonly<Record<string, string>>;

export interface FieldGroup {
  /** The id of its text, which can use `off`: how many switches of the group are off. */
  readonly label: string;
  readonly hint: string | null;
  /** Whether the group is closed at first. */
  readonly isFolded: boolean;
  readonly fields: readonly FormField[];
}

export type FormField = {
  /** The path in the front matter, such as `['config', 'tickTime']`. */
  readonly path: readonly string[];
  /** The id of its text, which can use the limits. Null shows the name from the front matter. */
  readonly label: string | null;
  readonly hint: string | null;
  /** It is empty if the default depends on another field. An empty answer then keeps that default. */
  readonly initial: string;
} & (
  | { readonly kind: 'number'; readonly limits: NumberLimits }
  /** One number for all processes, or a list with one for each. */
  | { readonly kind: 'numbers'; readonly limits: NumberLimits }
  /** A range of time such as `1ms..5ms`. */
  | { readonly kind: 'range' }
  /** A share such as `10%`. */
  | { readonly kind: 'share' }
  | TimeShape
  | { readonly kind: 'choice'; readonly choices: readonly Choice[] }
  /** A switch for a rule. `source` says where the rule comes from. */
  | { readonly kind: 'switch'; readonly source: string | null }
);

/** A setting that is a time. */
export interface TimeShape {
  readonly kind: 'time';
  readonly role: TimeRole;
  /** The unit of the limits, and of an answer without a unit. The length of a tick is another setting. */
  readonly unit: 'ms' | 'ticks';
  /** Whether it has two ends, such as `150ms..300ms`. */
  readonly isRange: boolean;
  /** Other settings can narrow them. */
  readonly limits: NumberLimits;
}

/** A timeout is how long a process waits before it gives up. An interval is how often it repeats something. */
export type TimeRole = 'timeout' | 'interval';

export interface NumberLimits {
  readonly from: number;
  readonly to: number;
  readonly isWhole: boolean;
}

/** A word of the front matter. Without a label, the page shows the word itself. */
export interface Choice {
  readonly word: string;
  readonly label: string | null;
}

export const fieldKey = ({ path }: Pick<FormField, 'path'>): string => path.join('.');
