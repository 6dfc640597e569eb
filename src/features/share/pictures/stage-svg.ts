import { createElement } from 'react';
import type { Instant } from '../../../engine/kernel/ids';
import { PrintedStage, type PrintedStageProps } from '../../../ui/story/stage/printed-stage';
import type { Easel } from './easel';
import { type PrintLook, printer } from './printed';

export type StagePart = Omit<PrintedStageProps, 'now'>;
export interface StageLook extends PrintLook {
  readonly width: number;
}

/** Draws the stage with its claim and reason at any instant, as an SVG file. */
export function stagePainter(part: StagePart, { width, ...look }: StageLook, easel: Easel): (now: Instant) => string {
  const print = printer(look, easel);
  return (now) => print(createElement(PrintedStage, { ...part, now, hasClaim: true }), width);
}
