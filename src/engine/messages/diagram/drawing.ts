import type { StepIndex } from '../../kernel/ids';
import type { Arrival, Send, SentMessage } from '../exchange-types';
import type { Rectangle, Shape } from './shapes';
import type { StagePaints } from './stage-paints';

/** The rows of a diagram that reach into a window. All places count from the top of the diagram, below the names. */
export interface Drawing {
  /** The lanes, and the messages that run down beside them. They can reach beyond the window. */
  readonly behind: readonly Shape[];
  readonly rows: readonly DrawnRow[];
}

export interface DrawnRow {
  readonly key: number;
  readonly type: 'arrows' | 'late' | 'marks' | 'wait' | 'heading';
  readonly top: number;
  readonly height: number;
  readonly shapes: readonly Shape[];
  /** Where several overlap, the first one counts. */
  readonly targets: readonly Target[];
  readonly signs: readonly Sign[];
  /** The row in words, for a text alternative. */
  readonly text: string;
}

/** What a click can mean. A label leads to the step that sends it, and an arrow to the step in which it ends. */
export interface Target extends Rectangle {
  readonly kind: 'label' | 'mark' | 'arrow';
  readonly step: StepIndex;
  /** The whole text, for a tooltip. That of a blank is its number. */
  readonly text: string;
  /** Equal for equal texts. It holds the answer, so never write it into a file. Null for what an exam always gives. */
  readonly blankKey: string | null;
  readonly arrow?: { readonly send: Send; readonly message: SentMessage; readonly fate: Arrival['fate'] | 'flying' };
}

/** What a key can explain, in its order. */
export const signs = ['arrow', 'count', 'later', 'bend', 'ignored', 'needless', 'lost', 'flying', 'refusal'] as const;
export type Sign = (typeof signs)[number];

export interface DrawOptions {
  readonly top: number;
  readonly bottom: number;
  /** Without them, messages and roles have no colour. */
  readonly paints?: StagePaints | undefined;
  /** The steps whose dots, heads and marks are highlighted. */
  readonly lit?: ReadonlySet<number>;
  /** The number of each blank, by its `blankKey`. The diagram needs `hasRoomToWrite`. */
  readonly blanks?: ReadonlyMap<string, number>;
  /** The blanks are filled in. */
  readonly isSolution?: boolean;
}
