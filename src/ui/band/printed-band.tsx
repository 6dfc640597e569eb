import type { JSX } from 'react';
import type { PrintedView, PrintedViewProps } from '../layout/printed-view';

interface PrintedBandProps extends Omit<PrintedViewProps, 'width' | 'height'> {
  readonly View: PrintedView;
  /** For half of a sheet of paper. */
  readonly isNarrow?: boolean;
}

const shapes = {
  wide: { width: 1200, height: 264, x: 40, y: 14 },
  narrow: { width: 440, height: 440, x: 12, y: 12 },
};

/** A view on its ground. Its size never depends on the instant, because an animation needs that. */
export function PrintedBand({ View, isNarrow = false, ...moment }: PrintedBandProps): JSX.Element {
  const { width, height, x, y } = shapes[isNarrow ? 'narrow' : 'wide'];
  return (
    <svg role="presentation" viewBox={`0 0 ${width + 2 * x} ${height + 2 * y}`}>
      <rect width={width + 2 * x} height={height + 2 * y} fill="var(--ground)" />
      <svg role="presentation" x={x} y={y} width={width} height={height}>
        <View {...moment} width={width} height={height} />
      </svg>
    </svg>
  );
}
