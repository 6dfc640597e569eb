import type { ComponentType } from 'react';
import type { ProtocolEntry } from '../../engine/kernel/entry';
import type { Instant } from '../../engine/kernel/ids';
import type { AnyTrace } from '../../engine/runs/any-trace';
import type { ToldRun } from '../../state/player/story/told-run';

export type PrintedView = ComponentType<PrintedViewProps>;

/** A printed view is one SVG element of this size. It shows one instant, and needs no player. */
export interface PrintedViewProps {
  readonly run: ToldRun;
  readonly trace: AnyTrace;
  readonly entry: ProtocolEntry;
  readonly now: Instant;
  /** Messages then shows all that has happened since, in as many such elements as it needs. */
  readonly since?: Instant;
  readonly width: number;
  readonly height: number;
  /** What the text beside it has in backticks. */
  readonly quotes?: readonly string[];
}
