import type { ComponentType } from 'react';
import type { Claim } from '../../engine/contract/story';
import type { Instant, ProcessId, StepIndex } from '../../engine/kernel/ids';
import type { ProtocolTypes } from '../../engine/kernel/protocol';
import type { Trace } from '../../engine/kernel/trace';
import type { World } from '../../engine/kernel/world';

/** What a protocol shows in the view Inside. */
export interface Inside<P extends ProtocolTypes = ProtocolTypes> {
  readonly sheets: readonly Sheet<P>[];
  /** Those that need a client. The list names them even if only the protocol with clients can draw them. */
  readonly clientSheets?: readonly ListedSheet[];
  /** The id of the sheet that shows what a claim is about. With null, Auto keeps its sheet. */
  sheetFor(claim: Claim, world: World<P>): string | null;
}

export interface Sheet<P extends ProtocolTypes = ProtocolTypes> {
  /** Links and lessons contain it, so never change it. */
  readonly id: string;
  readonly labelId: string;
  /** Returns a `SheetFrame`. It must not read the player, because paper has none. */
  readonly Drawing: ComponentType<SheetProps<P>>;
  /** It shows `now`, so it is also drawn between two steps. */
  readonly showsTime?: boolean;
}

export type ListedSheet = Pick<Sheet, 'id' | 'labelId'>;

/** A run at the playhead. */
export interface SheetMoment<P extends ProtocolTypes = ProtocolTypes> {
  /** It can have steps after `step`. A sheet must not read them. */
  readonly trace: Trace<P>;
  readonly step: StepIndex;
  readonly world: World<P>;
  /** The world before that step. Null before the first step. */
  readonly before: World<P> | null;
  readonly now: Instant;
  /** The process whose card the user has chosen. */
  readonly chosen: ProcessId | null;
}

/** The room of a drawing, in its own units. It has the width of one of `canvases`, and at least that height. */
export interface Canvas {
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
}

export type SheetProps<P extends ProtocolTypes = ProtocolTypes> = SheetMoment<P> & Canvas;

/** `font` is the usual size of text. The heading ends at `top`. */
export const canvases = {
  wide: { width: 1220, height: 260, isNarrow: false, font: 16, top: 28 },
  narrow: { width: 336, height: 390, isNarrow: true, font: 14, top: 44 },
} as const;

/** The sheets for code that knows no protocol. */
export const insideOf = <P extends ProtocolTypes>(inside: Inside<P>): Inside => inside as unknown as Inside;
