import { type Span, spanOfSteps } from '../../../engine/messages/diagram/diagram';
import { diagramAt, type Layout } from '../../../engine/messages/diagram/live-layout';
import { sizes } from '../../../engine/messages/diagram/shapes';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { firstStepOf } from '../../../engine/messages/first-step';
import { stepAt } from '../../../engine/runs/timeline';
import type { ViewProps } from '../../layout/box';

export type Stretch = NonNullable<ViewProps['stretch']>;

/** The rows of a stretch in the diagram at its end. If it draws nothing, those that have led to it. It reads no later step. */
export function rowsOfStretch(exchange: Exchange, layout: Layout, stretch: Stretch): Span {
  const to = stepAt(exchange.trace, stretch.to);
  const diagram = diagramAt(layout, to);
  const topFrom = (from: number): number | undefined => spanOfSteps(diagram, firstStepOf(exchange, from, to), to)?.top;
  return { top: topFrom(stepAt(exchange.trace, stretch.from) + 1) ?? topFrom(to + 1) ?? 0, bottom: diagram.height };
}

const leastShare = 0.65;

/** Shrinks an enlarged diagram until its names and these rows fit into `pixels`, but never below its natural size. */
export const zoomToFit = ({ top, bottom }: Span, pixels: number, zoom: number): number =>
  Math.max(1, leastShare * zoom, Math.min(zoom, pixels / (sizes.namesHeight + bottom - top + 1)));
