import { axisBottom } from 'd3-axis';
import { pointer, select } from 'd3-selection';
import { type JSX, type MouseEvent, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { ChartData, ChartDot } from '../../engine/experiments/chart-data';
import { useWords } from '../../engine/i18n/use-words';
import { useRoom } from '../layout/use-room';
import { ChartDrawing } from './chart-drawing';
import {
  type ChartLayout,
  isSameDot,
  layOutChart,
  leastHeightOf,
  nearestDot,
  type PlacedDot,
  shownChart,
} from './chart-layout';
import { ChartTable } from './chart-table';
import { Landmarks } from './landmarks';
import { tickText } from './time-axis';
import './dot-chart.css';

interface DotChartProps {
  readonly chart: ChartData;
  /** Without it, the dots are only a picture. */
  readonly onDot?: ((dot: ChartDot) => void) | undefined;
  /** Shows the axis, the labels and the assumptions, but nothing that gives the answer away. */
  readonly isHidden?: boolean;
  /** The dot that the user has watched last. It gets a ring and takes the focus. */
  readonly watched?: ChartDot | null;
}

/** In pixels. A finger need not hit a dot. */
const pointerReach = 44;

/** The chart of any experiment. It fills its parent, which needs a height or must be a flex column, and has the parent's font size at most. */
export function DotChart({ chart: whole, onDot, isHidden = false, watched = null }: DotChartProps): JSX.Element {
  const t = useWords();
  const chart = useMemo(() => shownChart(whole, isHidden), [whole, isHidden]);
  const box = useRef<HTMLDivElement>(null);
  const room = useRoom(box);
  const layout = useMemo(() => room && layOutChart(chart, room, t), [chart, room, t]);
  const drawing = useMemo(
    () => layout && <ChartDrawing chart={chart} layout={layout} isHidden={isHidden} />,
    [chart, layout, isHidden],
  );
  const [pointed, point] = useState<ChartDot | null>(null);
  const choose = isHidden ? undefined : onDot;
  const dotAt = (event: MouseEvent): ChartDot | null =>
    (choose && layout && nearestDot(layout, pointer(event, event.currentTarget), pointerReach)?.dot) ?? null;
  const placed = choose && layout?.lanes.flatMap(({ dots }) => dots).find(({ dot }) => isSameDot(dot, pointed));
  return (
    <div
      ref={box}
      className="dot-chart"
      style={{ minHeight: room ? leastHeightOf(chart, room.width, t) + 3 : undefined }}
      data-testid="dot-chart"
      data-done={chart.done === chart.total}
    >
      {layout && (
        <svg
          aria-hidden="true"
          width={layout.width}
          height={layout.height}
          data-pointed={placed ? true : undefined}
          onPointerMove={(event) => event.pointerType === 'mouse' && point(dotAt(event))}
          onPointerLeave={() => point(null)}
          onClick={(event) => {
            const dot = dotAt(event);
            if (dot !== null) choose?.(dot);
          }}
        >
          <Ticks layout={layout} />
          {drawing}
        </svg>
      )}
      {layout && choose && <Landmarks layout={layout} watched={watched} choose={choose} point={point} />}
      {layout && placed && <Tip placed={placed} width={layout.width} />}
      <ChartTable chart={chart} isHidden={isHidden} />
    </div>
  );
}

/** D3 owns the content of this group. */
function Ticks({ layout: { axis, top, bottom, smallSize } }: { readonly layout: ChartLayout }): JSX.Element {
  const group = useRef<SVGGElement>(null);
  useLayoutEffect(() => {
    if (group.current === null) return;
    const draw = axisBottom(axis.scale)
      .tickValues(axis.ticks)
      .tickFormat((ms) => tickText(Number(ms)))
      .tickSize(top - bottom);
    const drawn = select(group.current).call(draw).attr('font-size', smallSize).attr('font-family', null);
    drawn.selectAll('text').attr('dy', '0.9em');
  }, [axis, top, bottom, smallSize]);
  return <g ref={group} className="dot-chart-ticks" transform={`translate(0 ${bottom})`} />;
}

/** It moves sideways with its dot, so that it never leaves the chart. */
function Tip({ placed: { dot, x, y }, width }: { readonly placed: PlacedDot; readonly width: number }): JSX.Element {
  const t = useWords();
  return (
    <div className="dot-chart-tip" aria-hidden="true" style={{ left: x, top: y }}>
      <span style={{ translate: `${(-100 * x) / width}%` }}>{t(dot.text)}</span>
    </div>
  );
}
