import type { JSX } from 'react';
import type { ChartData } from '../../engine/experiments/chart-data';
import { useWords } from '../../engine/i18n/use-words';
import { durationText } from '../../engine/text/duration-text';
import type { ChartLayout, PlacedLane } from './chart-layout';
import { DotMark } from './dot-mark';

interface ChartDrawingProps {
  readonly chart: ChartData;
  readonly layout: ChartLayout;
  readonly isHidden: boolean;
}

/** A text is placed by its middle. Some programs ignore `dominant-baseline`. */
const middle = '0.35em';

/** Everything of a chart except its ticks, as the content of an SVG. */
export function ChartDrawing({ chart, layout, isHidden }: ChartDrawingProps): JSX.Element {
  const t = useWords();
  const { width, top, bottom, axis, labelX, smallSize, isStacked } = layout;
  const headY = isStacked ? smallSize : top - 0.5 * smallSize;
  const notes = layout.notes.filter(({ kind }) => !isHidden || kind === 'assumes');
  return (
    <g fontSize={smallSize} fill="var(--ink-2)">
      {layout.bands.map(({ x, width: length, lines }) => (
        <g key={x} textAnchor="middle">
          <rect x={x} y={top} width={length} height={bottom - top} fill="var(--vote-soft)" />
          {lines.map((line, i) => (
            <text key={line} x={x + length / 2} y={top - smallSize * (0.4 + 1.1 * (lines.length - 1 - i))}>
              {line}
            </text>
          ))}
        </g>
      ))}
      {layout.lanes.map(
        // The stripes show which label belongs to which dots.
        ({ lane, top: y, height }, i) =>
          i % 2 === 0 && <rect key={lane.id} x={-4} y={y} width={width + 8} height={height} fillOpacity={0.05} />,
      )}
      {chart.labelsHead && (
        <text x={labelX} y={headY} textAnchor={isStacked ? 'start' : 'end'}>
          {t(chart.labelsHead)}
        </text>
      )}
      {!isHidden && (
        <text x={width} y={headY} textAnchor="end">
          {t(chart.summariesHead)}
        </text>
      )}
      {layout.lanes.map((placed) => (
        <g
          key={placed.lane.id}
          data-lane={placed.lane.id}
          fontSize={layout.textSize}
          fontWeight={600}
          fill="var(--ink)"
        >
          <text x={labelX} y={placed.textY} dy={middle} textAnchor={isStacked ? 'start' : 'end'}>
            {t(placed.lane.label)}
          </text>
          {!isHidden && <Answer placed={placed} layout={layout} toMs={chart.axis.toMs} />}
        </g>
      ))}
      {chart.axis.hasLonger && (
        <text x={axis.longerX} y={bottom + 3} dy="0.9em" textAnchor="middle" fill="var(--ink)">
          {t('experiments.chart.longer')}
        </text>
      )}
      <text x={(axis.left + axis.right) / 2} y={bottom + 2.45 * smallSize} textAnchor="middle">
        {t(chart.axis.label)}
      </text>
      {notes.map(({ mark, text, x, y }) => (
        <g key={`${x} ${y}`}>
          {mark && <DotMark tone={mark} x={x - 0.7 * smallSize} y={y} radius={0.23 * smallSize} />}
          <text x={x} y={y} dy={middle}>
            {text}
          </text>
        </g>
      ))}
    </g>
  );
}

interface AnswerProps {
  readonly placed: PlacedLane;
  readonly layout: ChartLayout;
  readonly toMs: number;
}

function Answer({ placed: { lane, textY, y, reach, dots }, layout, toMs }: AnswerProps): JSX.Element {
  const t = useWords();
  const { axis, radius, width, smallSize } = layout;
  const { medianMs, publishedMs, summary } = lane;
  const half = reach + 1.5 * radius;
  const isBeyond = publishedMs !== null && publishedMs > toMs;
  const markY = isBeyond ? y : y + half + 0.25 * smallSize;
  return (
    <>
      <g data-dots={dots.length}>
        {dots.map(({ dot, ...place }) => (
          <DotMark key={`${dot.seed} ${dot.act}`} tone={dot.tone} radius={radius} {...place} />
        ))}
      </g>
      {medianMs !== null && (
        <path d={`M${axis.scale(medianMs)} ${y - half}v${2 * half}`} stroke="var(--ink)" strokeWidth={0.8 * radius} />
      )}
      {publishedMs !== null && (
        <DotMark tone="published" x={axis.scale(publishedMs)} y={markY} radius={0.23 * smallSize} />
      )}
      {isBeyond && (
        <text
          x={axis.scale(toMs) - 0.6 * smallSize}
          y={markY}
          dy={middle}
          textAnchor="end"
          fontSize={smallSize}
          fontWeight={400}
          fill="var(--vote-ink)"
        >
          {t('experiments.chart.beyond', { time: durationText(1000 * publishedMs) })}
        </text>
      )}
      {summary && (
        <text x={width} y={textY} dy={middle} textAnchor="end">
          {t(summary)}
        </text>
      )}
    </>
  );
}
