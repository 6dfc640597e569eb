import type { JSX } from 'react';
import type { ChartData } from '../../engine/experiments/chart-data';
import { useWords } from '../../engine/i18n/use-words';
import type { Room } from '../layout/use-room';
import { ChartDrawing } from './chart-drawing';
import { layOutChart, shownChart } from './chart-layout';
import { tickText } from './time-axis';

interface PrintedChartProps extends Room {
  readonly chart: ChartData;
  readonly isHidden?: boolean;
}

/** The chart as a still SVG, for files and handouts. It needs no browser, so it draws the ticks of D3's axis itself. */
export function PrintedChart({ chart: whole, isHidden = false, ...room }: PrintedChartProps): JSX.Element {
  const t = useWords();
  const chart = shownChart(whole, isHidden);
  const layout = layOutChart(chart, room, t);
  const { width, height, top, bottom, axis } = layout;
  return (
    <svg role="img" aria-label={t(chart.question)} viewBox={`0 0 ${width} ${height}`} width={width} height={height}>
      {axis.ticks.map((ms) => (
        <g key={ms} transform={`translate(${axis.scale(ms)} ${bottom})`}>
          <line y2={top - bottom} stroke="var(--hair)" />
          <text y={3} dy="0.9em" textAnchor="middle" fontSize={layout.smallSize} fill="var(--ink)">
            {tickText(ms)}
          </text>
        </g>
      ))}
      <ChartDrawing chart={chart} layout={layout} isHidden={isHidden} />
    </svg>
  );
}
