import { rowsIn, type Span, spanOfSteps } from '../../../engine/messages/diagram/diagram';
import { diagramAt, type Layout } from '../../../engine/messages/diagram/live-layout';
import { sizes } from '../../../engine/messages/diagram/shapes';
import type { Exchange } from '../../../engine/messages/exchange-types';
import { firstStepOf } from '../../../engine/messages/first-step';
import { stepAt } from '../../../engine/runs/timeline';
import type { ViewProps } from '../../layout/box';

export type Stretch = NonNullable<ViewProps['stretch']>;

/**
 * The rows of a stretch in the diagram at its end. If it draws nothing, those that have led to it. It reads no later step.
 * As far as `height` allows, they begin earlier: with the last request or fault, and where the messages that arrive were sent.
 */
export function rowsOfStretch(exchange: Exchange, layout: Layout, stretch: Stretch, height: number): Span {
  const to = stepAt(exchange.trace, stretch.to);
  const diagram = diagramAt(layout, to);
  const topFrom = (step: number): number | undefined => spanOfSteps(diagram, step, to)?.top;
  const openingOf = (step: number): number => firstStepOf(exchange, step + 1, step);
  const start = firstStepOf(exchange, stepAt(exchange.trace, stretch.from) + 1, to);
  const from = topFrom(start) === undefined ? openingOf(to) : start;
  const highest = Math.max(
    topFrom(firstSendOf(exchange, openingOf(from), to)) ?? 0,
    sizes.namesHeight + diagram.height - height + 1,
  );
  const earlier = rowsIn(diagram, { top: highest, bottom: diagram.height }).find(
    ({ top, row }) => top >= highest && row.type !== 'late',
  );
  return { top: Math.min(topFrom(from) ?? 0, earlier?.top ?? diagram.height), bottom: diagram.height };
}

const firstSendOf = ({ steps }: Exchange, from: number, to: number): number =>
  steps
    .slice(from, to + 1)
    .flatMap(({ arrivals }) => arrivals)
    .reduce((first, { send, isKept }) => (isKept ? Math.min(first, send.step) : first), from);

/** On a projector, the smallest text goes from 24 px down to 22. The rows that do not fit then scroll. */
const leastShares = { near: 0.65, projected: 22 / 24 };

/** Shrinks an enlarged diagram until its names and these rows fit into `pixels`, but never below its natural size. */
export const zoomToFit = ({ top, bottom }: Span, pixels: number, zoom: number, isProjected: boolean): number =>
  Math.max(
    1,
    leastShares[isProjected ? 'projected' : 'near'] * zoom,
    Math.min(zoom, pixels / (sizes.namesHeight + bottom - top + 1)),
  );
