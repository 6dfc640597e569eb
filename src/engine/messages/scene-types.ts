import type { ProcessId, StepIndex } from '../kernel/ids';
import type { Life, Mark, SentMessage } from './exchange-types';

/** In pixels, for text of `fontSize`. A larger drawing scales all of them. */
export const sizes = { fontSize: 14, boxHeight: 24, lanePitch: 52 } as const;

/** A part of the diagram, ready to draw in this order: lines, breaks, arrows, boxes. The names stand left of `left`. */
export interface MessageScene {
  readonly left: number;
  readonly right: number;
  readonly height: number;
  readonly lanes: readonly Lane[];
  readonly lines: readonly LaneLine[];
  readonly breaks: readonly Break[];
  readonly arrows: readonly Arrow[];
  readonly boxes: readonly Box[];
}

export interface Lane {
  readonly process: ProcessId;
  readonly name: string;
  readonly y: number;
}

export interface LaneLine {
  readonly key: string;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
  readonly life: Life;
}

/** A long wait, across all lanes. Its text is centred above them, at `y`. */
export interface Break {
  readonly step: StepIndex;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
}

/** A label or a mark. `x` is its left edge, and `y` its middle. */
export interface Box {
  readonly key: string;
  /** `continued` repeats the label of an arrow that began in an earlier row. */
  readonly kind: 'message' | 'fold' | 'continued' | Mark['kind'];
  readonly step: StepIndex;
  readonly process: ProcessId;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly text: string;
  /** The text before it was clipped. */
  readonly fullText: string;
  readonly family: string | null;
  readonly isRefusal: boolean;
}

/** Whether a box is a mark that follows from the messages. Requests, faults and timeouts lead to them. */
export const isOutcome = (kind: Box['kind']): boolean =>
  ['role', 'commit', 'decision', 'waiting', 'note', 'answer', 'error'].includes(kind);

export interface Arrow {
  readonly key: string;
  /** The key of the box that it leaves, and the wording of its message. */
  readonly box: string;
  readonly text: string;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly content: SentMessage['content'];
  readonly sent: StepIndex;
  /** Null while it is in flight. */
  readonly ended: StepIndex | null;
  /** An arrow that is `flying` ends at the playhead, or at the end of its row. */
  readonly fate: 'used' | 'ignored' | 'lost' | 'flying';
  readonly family: string;
  readonly isRefusal: boolean;
  readonly isCopy: boolean;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}
