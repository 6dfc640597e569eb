import type { JSX } from 'react';
import type { Paint, Shape } from '../../../engine/messages/diagram/shapes';

type Colours = Readonly<Record<Paint, string>>;

const themeColours: Colours = {
  background: 'var(--diagram-ground, var(--paper))',
  ink: 'var(--ink)',
  dim: 'var(--ink-2)',
  line: 'var(--ink-3)',
  shade: 'var(--hair)',
  bad: 'var(--bad)',
  highlight: 'color-mix(in srgb, var(--focus) 24%, transparent)',
  vote: 'var(--vote-ink)',
  voteSoft: 'var(--vote-soft)',
  era1: 'var(--e1)',
  era1Soft: 'var(--e1-soft)',
  era2: 'var(--e2)',
  era2Soft: 'var(--e2-soft)',
  era3: 'var(--e3)',
  era3Soft: 'var(--e3-soft)',
  era4: 'var(--e4)',
  era4Soft: 'var(--e4-soft)',
  era5: 'var(--e5)',
  era5Soft: 'var(--e5-soft)',
};

/** Shapes of a diagram in the colours of the theme, for an `<svg>`. If that is not on paper, set `--diagram-ground`. */
export function Shapes({
  shapes,
  colours = themeColours,
}: {
  readonly shapes: readonly Shape[];
  readonly colours?: Colours;
}): JSX.Element {
  return <>{shapes.map((shape, key) => elementOf(shape, key, colours))}</>;
}

function elementOf(shape: Shape, key: number, colours: Colours): JSX.Element {
  const fill = shape.fill === undefined ? 'none' : colours[shape.fill];
  if (shape.type === 'text') {
    const { x, y, size, anchor, isBold, text } = shape;
    return (
      <text key={key} x={x} y={y} fill={fill} fontSize={size} fontWeight={isBold ? 600 : 400} textAnchor={anchor}>
        {text}
      </text>
    );
  }
  const { stroke, strokeWidth, dash } = shape;
  const outline = { fill, stroke: stroke && colours[stroke], strokeWidth, strokeDasharray: dash };
  if (shape.type === 'path') return <path key={key} d={shape.d} {...outline} />;
  const { x, y, width, height, radius } = shape;
  return <rect key={key} x={x} y={y} width={width} height={height} rx={radius} {...outline} />;
}
