import type { Translate } from '../../i18n/translator';
import type { Instant, StepIndex } from '../../kernel/ids';
import type { Arrival, Life, Mark, Send, SentMessage } from '../exchange-types';
import type { LabelText } from './label-text';
import type { Columns, Lane } from './lanes';

export interface LayoutOptions extends Columns {
  readonly showsAll: boolean;
  readonly t: Translate;
}

/** Whatever a row gains has the step in which it did, so the diagram of an earlier step needs no new layout. */
export type Row = ArrowRow | LateRow | MarkRow | WaitRow | HeadingRow;

export interface RowPlace {
  readonly key: number;
  /** The number of rows above it, and the step from which it has that number. Both are infinite while it floats. */
  position: number;
  fixedAt: number;
  top: number;
  /** The rows that must stand above it. */
  readonly after: Row[];
  /** The messages that run down from it to a late row. */
  readonly bends: Flight[];
}

export type RowContent<R extends Row> = Omit<R, keyof RowPlace>;

export interface MessageRow extends RowPlace {
  readonly send: Send;
  readonly label: LabelText;
  readonly flights: Flight[];
  /** The label stands beside the first lane, towards the second. */
  readonly labelLanes: readonly [Track, Track];
}

/** Equal messages, where they are sent. */
export interface ArrowRow extends MessageRow {
  readonly type: 'arrows';
  /** Those that have moved to a row of their own. */
  readonly former: Flight[];
}

/** Equal messages that could not end in the row in which they were sent. */
export interface LateRow extends MessageRow {
  readonly type: 'late';
  readonly isLost: boolean;
  repeatsLabel: boolean;
}

export interface MarkRow extends RowPlace {
  readonly type: 'marks';
  readonly at: Instant;
  readonly first: Mark;
  readonly marks: PlacedMark[];
  lineCount: number;
}

export interface Wait {
  readonly duration: number;
  readonly heartbeats: number;
  readonly retries: number;
}

export interface WaitRow extends RowPlace, Wait {
  readonly type: 'wait';
}

export interface HeadingRow extends RowPlace {
  readonly type: 'heading';
  /** Null if no row follows it. It then has no height. */
  text: string | null;
}

export interface PlacedMark {
  readonly step: StepIndex;
  readonly track: Track;
  readonly kind: Mark['kind'];
  readonly label: LabelText;
  readonly lines: readonly string[];
  readonly width: number;
}

/** One message to one receiver. */
export interface Flight {
  readonly send: Send;
  readonly message: SentMessage;
  readonly sentAt: Instant;
  readonly from: Track;
  readonly to: Track;
  /** The row with its dot, and the steps in which it stands there. A folded message has none, unless it turns out to matter. */
  row: ArrowRow | null;
  since: number;
  until: number;
  /** Without a dot, it starts just below this row, or in it if its sender has done more there since. */
  below: Row | null;
  startsInRow: boolean;
  /** It has left the row of the answers that are equal to it. */
  readonly hasMoved: boolean;
  /** Bends beside one lane keep apart by this number. */
  gutter: number;
  end: FlightEnd | null;
}

export interface FlightEnd {
  readonly step: StepIndex;
  readonly fate: Arrival['fate'];
  /** Null if it has no head or cross: it was needless, or an ignored answer that came late. */
  readonly row: ArrowRow | LateRow | null;
}

/** A lane, and what the layout remembers of it. */
export interface Track extends Lane {
  readonly index: number;
  readonly lives: { readonly step: number; readonly row: Row | null; readonly life: Life }[];
  /** Whatever it does next stands in this row, or below. */
  last: Row | null;
  lastStep: number;
  /** The folded messages in flight that it has sent since. They can still get a level row. */
  readonly folded: Set<Flight>;
  messageCount: number;
}

export const floatingPlace = (key: number): RowPlace => ({
  key,
  position: Number.POSITIVE_INFINITY,
  fixedAt: Number.POSITIVE_INFINITY,
  top: 0,
  after: [],
  bends: [],
});

/** How many rows a message has run down when it reaches a position. */
export const bendLength = ({ row, below }: Flight, position: number): number =>
  position - ((row ?? below)?.position ?? -1);

/** In rows. A bend that is longer repeats its label, or has only its ends drawn. */
export const longestBend = { withoutLabel: 3, drawnWhole: 12 } as const;

export const needsLabel = (flight: Flight, position: number): boolean =>
  flight.row === null || bendLength(flight, position) > longestBend.withoutLabel;

/** Whether a mark comes from outside the protocol. */
export const isAct = (kind: Mark['kind']): boolean => kind === 'request' || kind === 'fault' || kind === 'repair';

/** Whether a mark follows from the messages. Acts and timeouts lead to them. */
export const isOutcome = (kind: Mark['kind']): boolean => !isAct(kind) && kind !== 'timeout';
